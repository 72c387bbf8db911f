package org.alphadelta.protocol.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.junit.jupiter.api.Test;

/** Sends randomly mutated frames through the frame reader and the decoders. */
class MutatedFramesTest {
  private static final int FRAMES = 50_000;

  @Test
  void mutatedFramesEndInAMessageOrARefusal() {
    List<WireMessage> messages = messages();
    List<Bytes> frames = messages.stream().map(Frames::encode).toList();
    Random random = new Random(1);
    Map<FrameKind, Integer> taken = new EnumMap<>(FrameKind.class);
    int refused = 0;
    for (int i = 0; i < FRAMES; i++) {
      byte[] mutated = mutated(frames.get(i % frames.size()).toArray(), random);
      Phase phase =
          messages.get(i % frames.size()) instanceof HandshakeMessage ? Phase.DIALING : Phase.FULL;
      FrameReader reader = new FrameReader();
      reader.feed(Bytes.of(mutated));
      if (reader.next(phase) instanceof FrameRead.Whole whole
          && Envelope.decode(whole.kind(), whole.content()) instanceof Decoded.Ok<WireMessage> ok) {
        assertThat(ok.value().frameKind()).as("frame %d", i).isEqualTo(whole.kind());
        taken.merge(whole.kind(), 1, Integer::sum);
      } else {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(FRAMES / 10);
    assertThat(taken).as("kinds of which some were taken").containsKeys(FrameKind.values());
  }

  private static List<WireMessage> messages() {
    List<WireMessage> messages = new ArrayList<>();
    for (AllCodecs codec : AllCodecs.list()) {
      if (WireMessage.class.isAssignableFrom(codec.type())) {
        codec.samples().forEach(one -> messages.add((WireMessage) one));
      } else if (ConsensusMessage.class.isAssignableFrom(codec.type())) {
        codec
            .samples()
            .forEach(
                one ->
                    messages.add(
                        new PeerMessage.ConsensusFrame(ChainKind.ALPHA, (ConsensusMessage) one)));
      }
    }
    return messages;
  }

  private static byte[] mutated(byte[] frame, Random random) {
    byte[] mutated = frame.clone();
    for (int i = 0; i <= random.nextInt(3); i++) {
      mutated[random.nextInt(mutated.length)] ^= (byte) (1 << random.nextInt(8));
    }
    return mutated;
  }
}
