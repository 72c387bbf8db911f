package org.alphadelta.actor.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.actor.peer.budget.CostAccount;
import org.alphadelta.wire.PeerClass;
import org.junit.jupiter.api.Test;

/** Uses two pools of 100 bytes. */
class PeerMemoryTest {
  private final AtomicLong nowNanos = new AtomicLong();
  private final PeerMemory memory = new PeerMemory(100, nowNanos::get);
  private final List<String> served = new ArrayList<>();

  private static CostOwner holder(PeerClass peerClass, String key) {
    return new CostOwner(
        peerClass, CostAccount.single(key), TestInbox.<Peer.Command>create().getRef());
  }

  private PeerMemory.Lease ask(CostOwner holder, int bytes) {
    return memory.forFrame(
        holder, bytes, () -> served.add(holder.account().holder() + " " + bytes));
  }

  private static CostOwner outsider(String key) {
    return holder(PeerClass.UNTRUSTED, key);
  }

  @Test
  void untrustedPeersCannotUseTheMembersPool() {
    assertThat(ask(outsider("a"), 100).isHeld()).isTrue();
    assertThat(ask(outsider("b"), 1).isHeld()).isFalse();
    assertThat(ask(holder(PeerClass.MEMBER, "m"), 60).isHeld()).isTrue();
    assertThat(ask(holder(PeerClass.PINNED, "p"), 40).isHeld()).isTrue();
  }

  @Test
  void grantsWaitingLeasesRoundRobin() {
    PeerMemory.Lease all = ask(outsider("a"), 100);
    for (int i = 1; i <= 3; i++) {
      ask(outsider("greedy"), 50 + i);
    }
    PeerMemory.Lease honest = ask(outsider("honest"), 40);
    all.release();
    assertThat(served).containsExactly("greedy 51", "honest 40");
    assertThat(honest.isHeld()).isTrue();
  }

  @Test
  void aLargeRequestIsNotPassedBySmallOnesForEver() {
    PeerMemory.Lease first = ask(outsider("a"), 60);
    ask(outsider("large"), 90);
    assertThat(ask(outsider("small"), 10).isHeld()).isFalse();
    first.release();
    assertThat(served).containsExactly("large 90", "small 10");
  }

  @Test
  void ignoresADoubleReleaseAndSkipsCancelledLeases() {
    PeerMemory.Lease first = ask(outsider("a"), 60);
    PeerMemory.Lease second = ask(outsider("b"), 40);
    PeerMemory.Lease gone = ask(outsider("c"), 50);
    ask(outsider("d"), 60);
    gone.release();
    first.release();
    first.release();
    assertThat(served).containsExactly("d 60");
    assertThat(second.isHeld()).isTrue();
    assertThat(memory.used(PeerMemory.Part.UNTRUSTED)).isEqualTo(100);
  }

  @Test
  void aSlowPeerLosesItsMemoryOnlyWhenOthersWaitForIt() {
    CostOwner slow = outsider("slow");
    CostOwner busy = outsider("busy");
    ask(slow, 40);
    ask(busy, 60).arrived();
    nowNanos.addAndGet((PeerMemory.GRACE_MILLIS + 1) * 1_000_000);
    assertThat(memory.slowest()).isEmpty();
    ask(outsider("waits"), 10);
    assertThat(memory.slowest()).contains(slow.peer());
  }

  @Test
  void countsAFinishedResponseEvenIfThePoolIsFull() {
    ask(outsider("a"), 100);
    PeerMemory.Lease answer = memory.ofAnswer(outsider("b"), 30);
    assertThat(memory.used(PeerMemory.Part.UNTRUSTED)).isEqualTo(130);
    answer.release();
    assertThat(memory.used(PeerMemory.Part.UNTRUSTED)).isEqualTo(100);
  }

  @Test
  void throwsForALeaseLargerThanThePool() {
    assertThatThrownBy(() -> ask(outsider("a"), 101)).isInstanceOf(IllegalStateException.class);
  }
}
