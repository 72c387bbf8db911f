package org.alphadelta.harness.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StepTimeoutTest {
  @Test
  void aWaitingStepIsChargedInFullAlthoughItWakesBetweenPolls() {
    Semaphore wakeUps = new Semaphore(0);
    AtomicLong steps = new AtomicLong();
    Thread waiter =
        Thread.ofPlatform()
            .daemon()
            .start(
                () -> {
                  for (int i = 0; i <= StepTimeout.POLLS; i++) {
                    wakeUps.acquireUninterruptibly();
                  }
                });
    StepTimeout timeout = new StepTimeout(waiter, steps::get, Duration.ofDays(1));

    for (int i = 0; i < StepTimeout.POLLS; i++) {
      assertThat(timeout.hasExpired()).isFalse();
      wakeUps.release();
      while (wakeUps.availablePermits() > 0 || waiter.getState() != Thread.State.WAITING) {
        Thread.onSpinWait();
      }
      timeout.chargeInterval();
    }
    wakeUps.release();
    assertThat(timeout.hasExpired()).isTrue();

    steps.incrementAndGet();
    timeout.chargeInterval();
    assertThat(timeout.hasExpired()).isFalse();
  }
}
