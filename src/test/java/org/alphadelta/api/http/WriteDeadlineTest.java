package org.alphadelta.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.MonotonicClock;
import org.junit.jupiter.api.Test;

class WriteDeadlineTest {
  private static final Duration LEAST = Duration.ofMillis(50);

  @Test
  void theTimerOfAnEarlierWriteEndsALaterOneAtItsOwnDeadline() {
    MonotonicClock clock = MonotonicClock.system();
    CompletableFuture<Long> missed = new CompletableFuture<>();
    WriteDeadline deadline = new WriteDeadline(LEAST, clock, () -> missed.complete(clock.nanos()));
    deadline.begin(Duration.ofHours(1));
    deadline.end();
    long begun = clock.nanos();

    deadline.begin(LEAST.multipliedBy(5));

    assertThat(missed).succeedsWithin(Duration.ofSeconds(30));
    assertThat(missed.join() - begun).isGreaterThanOrEqualTo(5 * LEAST.toNanos());
  }
}
