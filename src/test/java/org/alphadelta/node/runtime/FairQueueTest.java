package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;

class FairQueueTest {
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final FairQueue<String> queue = new FairQueue<>(40, ProcessorDemand.alwaysBusy(), 0);
  private long now;

  private Optional<String> next() {
    return queue.poll(now).map(FairQueue.Turn::work);
  }

  /** Processes 1 ms pieces for a second, and returns the class of each piece. */
  private List<PeerClass> work() {
    List<PeerClass> done = new ArrayList<>();
    long end = now + TimeUnit.SECONDS.toNanos(1);
    while (now < end) {
      Optional<FairQueue.Turn<String>> turn = queue.poll(now);
      now += turn.isPresent() ? MILLI : queue.delayUntilNextNanos(now).orElseThrow();
      turn.ifPresent(
          t -> {
            done.add(t.from());
            queue.charge(t.from(), MILLI, now);
            queue.requeue(t);
          });
    }
    return done;
  }

  @Test
  void servesPeersRoundRobin() {
    for (int i = 0; i < 1000; i++) {
      queue.add(PeerClass.UNTRUSTED, "flood", "f" + i);
    }
    queue.add(PeerClass.UNTRUSTED, "honest", "h");
    assertThat(next()).contains("f0");
    assertThat(next()).contains("h");
    assertThat(next()).contains("f1");
  }

  @Test
  void unfinishedWorkIsTheNextOfItsPeerAfterTheOthers() {
    queue.add(PeerClass.UNTRUSTED, "a", "a0");
    queue.add(PeerClass.UNTRUSTED, "a", "a1");
    queue.add(PeerClass.UNTRUSTED, "b", "b0");
    queue.requeue(queue.poll(now).orElseThrow());
    assertThat(next()).contains("b0");
    assertThat(next()).contains("a0");
    assertThat(next()).contains("a1");
    assertThat(next()).isEmpty();
    assertThat(queue.delayUntilNextNanos(now)).isEmpty();
  }

  @Test
  void aClassThatWasIdleForLongHasNoMoreThanItsShare() {
    now = TimeUnit.HOURS.toNanos(1);
    queue.add(PeerClass.UNTRUSTED, "stranger", "s");
    assertThat(work()).hasSizeBetween(190, 220);
  }

  @Test
  void membersComeFirstAndNeitherClassTakesMoreThanItsShare() {
    queue.add(PeerClass.UNTRUSTED, "stranger", "s");
    queue.add(PeerClass.MEMBER, "member", "m");
    assertThat(queue.poll(now).map(FairQueue.Turn::from)).contains(PeerClass.MEMBER);
    queue.add(PeerClass.MEMBER, "member", "m");
    work(); // uses up the initial credit
    List<PeerClass> second = work();
    assertThat(second.stream().filter(PeerClass.UNTRUSTED::equals).count()).isBetween(190L, 210L);
    assertThat(second.stream().filter(PeerClass.MEMBER::equals).count()).isBetween(380L, 420L);
  }

  @Test
  void workThatHasWaitedForAHungDiskDelaysItsClassOnlyBriefly() {
    now = TimeUnit.MINUTES.toNanos(1);
    queue.charge(PeerClass.PINNED, now, now);
    queue.add(PeerClass.PINNED, "sentry", "s");

    assertThat(next()).isEmpty();
    now += FairQueue.LONGEST_WAIT_NANOS;
    assertThat(next()).contains("s");
  }

  @Test
  void dropsTheWorkOfADisconnectedPeer() {
    queue.add(PeerClass.UNTRUSTED, "gone", "g");
    queue.removeIf("g"::equals);
    assertThat(next()).isEmpty();
  }
}
