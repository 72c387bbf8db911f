package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import java.time.Duration;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.socket.SharedFrame;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.wire.FrameRead;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Phase;
import org.junit.jupiter.api.Test;

/** A member's large frame, and the memory that it takes. */
class FrameReceiverTest {
  private static final ByteString FRAME =
      new SharedFrame(
              new PeerMessage.ConsensusFrame(
                  ChainKind.ALPHA,
                  new ConsensusMessage.ValueResponse(
                      1, Sha256.plain(Bytes.EMPTY), Bytes.of(new byte[200_000]))))
          .bytes();

  private final SmallBudget budget = new SmallBudget(1_000_000);
  private final FrameReceiver receiver =
      new FrameReceiver(budget.holder, () -> PeerClass.MEMBER, () -> () -> false, () -> {});

  @Test
  void memoryForTheFrameAndItsMessageIsReservedOnItsFirstBytes() {
    receiver.feed(FRAME.take(6));
    assertThat(receiver.readNextFrame(Phase.FULL)).isInstanceOf(FrameRead.NeedsMore.class);
    assertThat(budget.leased()).isBetween(400_000L, 410_000L);
  }

  @Test
  void peerIsNotEvictedAsSlowOnceItsFrameHasArrived() {
    receiver.feed(FRAME.take(6));
    receiver.readNextFrame(Phase.FULL);
    budget.holder.requestAnswerLease(900_000, () -> {});
    budget.nowNanos.set(Duration.ofMinutes(1).toNanos());
    receiver.feed(FRAME.drop(6));
    assertThat(receiver.readNextFrame(Phase.FULL)).isInstanceOf(FrameRead.Whole.class);
    assertThat(receiver.takeLease()).isPresent();
    budget.memory.tick();
    assertThat(budget.holder.isClosed()).isFalse();
  }

  @Test
  void keepsNoBufferAfterALargeFrame() {
    receiver.feed(FRAME);
    receiver.readNextFrame(Phase.FULL);
    receiver.takeLease().orElseThrow().release();
    receiver.readNextFrame(Phase.FULL);
    assertThat(budget.memory.usedBytes()).isLessThan(Limits.UNASKED_BYTES);
  }
}
