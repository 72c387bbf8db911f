package org.alphadelta.chaos.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.alphadelta.core.Bytes;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Envelope;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;

class FloodSourceTest {
  @Test
  void eachPairOfTheEvidenceFloodConflicts() {
    FloodTarget target =
        new FloodTarget(
            Pairs.testnet(Actors.committee(4, 0), 1000), Actors.pair(4), Actors.v(1), () -> 0, 1);
    FloodBatch batch = new FloodSource(target.pair(), target.key(), chain -> 7, 1).evidence();
    ByteBuffer frames = ByteBuffer.wrap(batch.bytes());

    for (int i = 0; i < batch.messages(); i++) {
      Vote first = readVote(frames);
      Vote second = readVote(frames);
      assertThat(second.type()).isEqualTo(first.type());
      assertThat(second.round()).isEqualTo(first.round());
      assertThat(second.value()).isNotEqualTo(first.value());
    }
  }

  private static Vote readVote(ByteBuffer frames) {

    byte[] content = new byte[frames.getInt()];
    frames.get(content);
    var frame =
        (PeerMessage.ConsensusFrame) Envelope.decode(FrameKind.VOTE, Bytes.of(content)).orThrow();
    return ((ConsensusMessage.VoteMessage) frame.message()).vote().vote();
  }
}
