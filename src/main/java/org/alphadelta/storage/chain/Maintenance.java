package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;

/**
 * Runs one task of a store in the background, and reports its failures. Thread-safe.
 *
 * <pre>
 * Idle    -> Running   the task is due
 * Running -> Idle      it has succeeded
 * Running -> RetryAt   it has failed
 * RetryAt -> Running   the pause is over, due or not, because only a success ends the report
 * any     -> Closed
 * </pre>
 */
final class Maintenance {
  static final Duration RETRY_DELAY = Duration.ofMinutes(1);

  private sealed interface State {}

  private record Idle() implements State {}

  private record Running() implements State {}

  private record RetryAt(long millis) implements State {}

  private record Closed() implements State {}

  private final UpkeepTask task;
  private final Path folder;
  private final Upkeep upkeep;
  private final Executor background;
  private final MonotonicClock clock;
  private State state = new Idle();

  Maintenance(
      UpkeepTask task, Path folder, Upkeep upkeep, Executor background, MonotonicClock clock) {
    this.task = task;
    this.folder = folder;
    this.upkeep = upkeep;
    this.background = background;
    this.clock = clock;
  }

  /** Gives each run a new thread with this name. */
  static Maintenance onThread(String name, UpkeepTask task, Path folder, Upkeep upkeep) {
    return new Maintenance(
        task,
        folder,
        upkeep,
        work -> Thread.ofPlatform().daemon().name(name).start(work),
        MonotonicClock.system());
  }

  /** Calls both arguments on the calling thread, if at all. {@code prepare} returns the work. */
  synchronized void startIfDue(BooleanSupplier isDue, Supplier<Runnable> prepare) {
    boolean starts =
        switch (state) {
          case Idle idle -> isDue.getAsBoolean();
          case RetryAt(long millis) -> clock.millis() >= millis;
          case Running running -> false;
          case Closed closed -> false;
        };
    if (starts) {
      Runnable work = prepare.get();
      state = new Running();
      background.execute(() -> run(work));
    }
  }

  private void run(Runnable work) {
    try {
      work.run();
      finish(new Idle(), () -> upkeep.clear(task, folder));
    } catch (RuntimeException failure) {
      finish(
          new RetryAt(clock.millis() + RETRY_DELAY.toMillis()),
          () -> upkeep.reportFailure(task, folder, failure));
    }
  }

  private synchronized void finish(State next, Runnable report) {
    if (state instanceof Running) {
      state = next;
      report.run();
    }
  }

  /** Does not wait for running work, which fails or ends once the store is closed. */
  synchronized void close() {
    state = new Closed();
    upkeep.clear(task, folder);
  }
}
