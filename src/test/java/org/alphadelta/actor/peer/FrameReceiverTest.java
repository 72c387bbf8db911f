package org.alphadelta.actor.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.util.ByteString;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.actor.peer.budget.CostAccount;
import org.alphadelta.actor.peer.socket.SharedFrame;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.wire.FrameRead;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.Phase;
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

  private final AtomicLong nowNanos = new AtomicLong();
  private final PeerMemory memory = new PeerMemory(1_000_000, nowNanos::get);
  private final CostOwner member =
      new CostOwner(
          PeerClass.MEMBER, CostAccount.single("m"), TestInbox.<Peer.Command>create().getRef());
  private final FrameReceiver receiver = new FrameReceiver(memory, () -> member, () -> {});

  @Test
  void memoryForTheFrameAndItsMessageIsReservedOnItsFirstBytes() {
    receiver.feed(FRAME.take(6));
    assertThat(receiver.next(Phase.FULL)).isInstanceOf(FrameRead.NeedsMore.class);
    assertThat(memory.used(PeerMemory.Part.TRUSTED)).isBetween(400_000L, 410_000L);
  }

  @Test
  void peerIsNotEvictedAsSlowOnceItsFrameHasArrived() {
    receiver.feed(FRAME.take(6));
    receiver.next(Phase.FULL);
    memory.forFrame(member, 900_000, () -> {});
    nowNanos.addAndGet((PeerMemory.GRACE_MILLIS + 1) * 1_000_000);
    assertThat(memory.slowest()).contains(member.peer());
    receiver.feed(FRAME.drop(6));
    assertThat(receiver.next(Phase.FULL)).isInstanceOf(FrameRead.Whole.class);
    assertThat(receiver.takeLease()).isPresent();
    assertThat(memory.slowest()).isEmpty();
  }
}
