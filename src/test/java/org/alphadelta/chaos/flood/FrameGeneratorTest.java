package org.alphadelta.chaos.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.Frames;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FrameGeneratorTest {
  private static final FrameGenerator GENERATOR =
      new FrameGenerator(
          new FloodTarget(
              Pairs.testnet(Actors.committee(4, 0), 1000), Actors.pair(4), Actors.v(1), () -> 0, 1),
          chain -> 7,
          Cid.ofContent(Bytes.EMPTY));

  @ParameterizedTest
  @EnumSource(FrameKind.class)
  void generatesFramesThatANodeCanDecode(FrameKind kind) {
    for (boolean large : List.of(false, false, true)) {
      byte[] frame = GENERATOR.generateFrame(kind, large);
      Bytes content = Bytes.copyOfRange(frame, Frames.LENGTH_BYTES, frame.length);
      assertThat(Envelope.decode(kind, content).orThrow().frameKind()).isEqualTo(kind);
    }
  }

  @Test
  void fillsLargeFrames() {
    for (FrameKind kind :
        List.of(
            FrameKind.VALUE_RESPONSE, FrameKind.MISSING_RESPONSE, FrameKind.PARAMETERS_RESPONSE)) {
      assertThat(GENERATOR.generateFrame(kind, true).length).isGreaterThan(1_000_000);
    }
  }
}
