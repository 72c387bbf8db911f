package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.protocol.wire.PeerMessage;
import org.junit.jupiter.api.Test;

class ReadGateTest {
  private static final ActorRef<String> ONE = TestInbox.<String>create("one").getRef();
  private static final ActorRef<String> OTHER = TestInbox.<String>create("other").getRef();

  private static final PeerMessage SMALL = new PeerMessage.Ping(0);

  private final SmallBudget budget = new SmallBudget(1_000);
  private final ReadGate gate = new ReadGate(budget.holder);

  private long delivered(ActorRef<?> recipient, int bytes) {
    return gate.recordDelivery(recipient, SMALL, bytes, Optional.empty());
  }

  @Test
  void unhandledMessagesPauseReading() {
    long first = delivered(ONE, ReadGate.WINDOW_BYTES);
    assertThat(gate.isOpen()).isTrue();
    delivered(ONE, 1);
    assertThat(gate.isOpen()).isFalse();
    gate.markHandled(first);
    assertThat(gate.isOpen()).isTrue();
  }

  @Test
  void messagesThatAreSetAsideLeaveTheWholeWindowToOthers() {
    for (int i = 0; i <= ReadGate.WINDOW_MESSAGES; i++) {
      long waiting = delivered(ONE, 1_024);
      gate.setAside(waiting);
      gate.setAside(waiting);
    }
    delivered(OTHER, ReadGate.WINDOW_BYTES);
    assertThat(gate.isOpen()).isTrue();

    gate.onRecipientStopped(ONE);
    delivered(OTHER, 1);
    assertThat(gate.isOpen()).isFalse();
  }

  @Test
  void smallMessagesCountToo() {
    long last = 0;
    for (int i = 0; i <= ReadGate.WINDOW_MESSAGES; i++) {
      last = delivered(ONE, 1);
    }
    assertThat(gate.isOpen()).isFalse();
    gate.markHandled(last);
    assertThat(gate.isOpen()).isTrue();
  }

  @Test
  void repeatedAcknowledgementHasNoEffect() {
    long small = delivered(ONE, 1);
    delivered(ONE, ReadGate.WINDOW_BYTES + 1);
    gate.markHandled(small);
    gate.markHandled(small);
    assertThat(gate.isOpen()).isFalse();
    assertThat(gate.areAllMessagesHandled()).isFalse();
  }

  @Test
  void stoppedRecipientDoesNotBlockReading() {
    delivered(ONE, ReadGate.WINDOW_BYTES + 1);
    delivered(OTHER, 1);
    gate.onRecipientStopped(ONE);
    assertThat(gate.isOpen()).isTrue();
    assertThat(gate.areAllMessagesHandled()).isFalse();
    gate.onRecipientStopped(OTHER);
    assertThat(gate.areAllMessagesHandled()).isTrue();
  }

  @Test
  void memoryIsReleasedByTheLastRecipient() {

    Optional<PeerMemory.Lease> lease =
        Optional.of(budget.holder.requestFrameLease(700 / 2, 700, () -> false, () -> {}));
    long first = gate.recordDelivery(ONE, SMALL, 1, lease);
    long second = gate.recordDelivery(OTHER, SMALL, 1, lease);
    gate.markHandled(first);
    assertThat(budget.leased()).isEqualTo(700);
    gate.markHandled(second);
    assertThat(budget.leased()).isZero();
  }

  @Test
  void unhandledMessagesAreChargedAndTheWindowShrinksWhileMemoryIsShort() {
    long delivery = delivered(ONE, 10_000);
    assertThat(budget.memory.usedBytes()).isGreaterThan(40_000);
    assertThat(gate.isOpen()).isTrue();
    budget.holder.addBuffered(3 << 20);
    assertThat(gate.isOpen()).isFalse();
    gate.markHandled(delivery);
    assertThat(gate.isOpen()).isTrue();
    assertThat(budget.memory.usedBytes()).isEqualTo(3 << 20);
  }

  @Test
  void aPauseEndsOnlyByItself() {
    gate.pause();
    gate.markHandled(delivered(ONE, 1));
    assertThat(gate.isOpen()).isFalse();
    gate.resume();
    assertThat(gate.isOpen()).isTrue();
  }
}
