package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;

class PeerWorkTest {
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final PeerWork<String> queue = new PeerWork<>(40, ProcessorDemand.alwaysBusy(), 0);
  private long now;

  private void add(PeerClass from, String peer, String work) {
    queue.add(new PeerWork.Turn<>(from, CostAccount.single(peer), work), now);
  }

  /** Processes 1 ms pieces for a second, and returns them. Each is queued again. */
  private List<String> work() {
    List<String> done = new ArrayList<>();
    long end = now + TimeUnit.SECONDS.toNanos(1);
    while (now < end) {
      Optional<PeerWork.Turn<String>> turn = queue.poll(now);
      now += turn.isPresent() ? MILLI : queue.delayUntilNextNanos(now).orElseThrow();
      turn.ifPresent(
          t -> {
            done.add(t.work());
            queue.queue(t.from()).addFirst(t.account(), t, now);
            queue.charge(t, MILLI, now);
          });
    }
    return done;
  }

  @Test
  void unfinishedWorkIsTheNextOfItsPeerAfterTheOthers() {
    add(PeerClass.UNTRUSTED, "a", "a0");
    add(PeerClass.UNTRUSTED, "a", "a1");
    add(PeerClass.UNTRUSTED, "b", "b0");
    assertThat(work()).startsWith("a0", "b0", "a0").doesNotContain("a1");
  }

  @Test
  void aClassThatWasIdleForLongHasNoMoreThanItsShare() {
    now = TimeUnit.HOURS.toNanos(1);
    add(PeerClass.UNTRUSTED, "stranger", "s");
    assertThat(work()).hasSizeBetween(190, 220);
  }

  @Test
  void membersComeFirstAndNeitherClassTakesMoreThanItsShare() {
    add(PeerClass.UNTRUSTED, "stranger", "s");
    add(PeerClass.MEMBER, "member", "m");
    assertThat(work()).startsWith("m"); // uses up the initial credit
    List<String> second = work();
    assertThat(Collections.frequency(second, "s")).isBetween(190, 210);
    assertThat(Collections.frequency(second, "m")).isBetween(380, 420);
  }

  @Test
  void forgivesALongMeasuredTimeButNotThePriceOfAnotherLimit() {
    long price = 3 * PeerWork.MAX_DEBT_NANOS;
    add(PeerClass.UNTRUSTED, "stranger", "first");
    add(PeerClass.UNTRUSTED, "stranger", "second");

    queue.chargeAtLeast(queue.poll(now).orElseThrow(), 100 * price, price, now);

    assertThat(queue.delayUntilNextNanos(now)).contains(price);
  }

  @Test
  void laterWorkDoesNotForgiveThatPrice() {
    long price = 3 * PeerWork.MAX_DEBT_NANOS;
    List.of("first", "second", "third").forEach(work -> add(PeerClass.UNTRUSTED, "stranger", work));
    var first = queue.poll(now).orElseThrow();
    var second = queue.poll(now).orElseThrow();

    queue.chargeAtLeast(first, 100 * price, price, now);
    queue.charge(second, 0, now);

    assertThat(queue.delayUntilNextNanos(now)).contains(price);
  }
}
