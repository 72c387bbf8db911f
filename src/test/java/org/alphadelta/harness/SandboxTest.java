package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.harness.simulator.Sandbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;

/** What happens where simulated code meets the real JVM. */
@Tag("slow")
@ResourceLock(Simulated.SANDBOX)
class SandboxTest {
  private final Sandbox sandbox = Sandbox.with(List.of());

  /** Lets threads race, each of which calls into the real JVM, and returns when they arrived. */
  static final class Race implements Function<Runnable, List<Long>> {
    @Override
    public List<Long> apply(Runnable real) {
      List<Long> arrivals = new ArrayList<>();
      Stream.generate(
              () ->
                  Thread.ofPlatform()
                      .start(
                          () -> {
                            real.run();
                            arrivals.add(System.nanoTime());
                          }))
          .limit(50)
          .toList()
          .forEach(Uninterruptibles::joinUninterruptibly);
      return arrivals;
    }
  }

  private List<Long> race(long seed, Runnable real) {
    return sandbox.run(seed, Race.class, real);
  }

  @Test
  void theSeedDecidesARace() {
    assertThat(race(1, () -> {})).isEqualTo(race(1, () -> {})).isNotEqualTo(race(2, () -> {}));
  }

  @Test
  void aLockThatARealThreadHoldsCostsNoVirtualTime() {
    ReentrantLock lock = new ReentrantLock();
    List<Consumer<Runnable>> kinds =
        List.of(
            work -> {
              synchronized (this) {
                work.run();
              }
            },
            work -> {
              lock.lock();
              try {
                work.run();
              } finally {
                lock.unlock();
              }
            });
    for (Consumer<Runnable> holding : kinds) {
      Runnable collide =
          () -> {
            AtomicBoolean isHeld = new AtomicBoolean();
            Thread simulated = Thread.currentThread();
            Thread.ofPlatform()
                .start(
                    () ->
                        holding.accept(
                            () -> {
                              isHeld.set(true);
                              // Some of these wake-ups come just while the waiting thread unmounts.
                              long end = System.nanoTime() + 2_000_000;
                              while (System.nanoTime() - end < 0) {
                                LockSupport.unpark(simulated);
                              }
                            }));
            while (!isHeld.get()) {
              Thread.onSpinWait();
            }
            holding.accept(() -> {});
          };
      assertThat(race(1, collide)).isEqualTo(race(1, () -> {}));
    }
  }

  /** Spins until another simulated thread has run. */
  static final class Spin implements Function<Boolean, Boolean> {
    @Override
    public Boolean apply(Boolean awaited) {
      AtomicBoolean flag = new AtomicBoolean(!awaited);
      Thread.ofPlatform().start(() -> flag.set(awaited));
      while (flag.get() != awaited) {
        Thread.yield();
      }
      return flag.get();
    }
  }

  @Test
  void aYieldLetsOtherThreadsRun() {
    assertThat(sandbox.run(1, Spin.class, true)).isTrue();
  }

  @Test
  void aWaitInRealTimeFailsTheRun() {
    assertThatThrownBy(() -> race(1, () -> LockSupport.parkNanos(Duration.ofHours(1).toNanos())))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("real time");
  }
}
