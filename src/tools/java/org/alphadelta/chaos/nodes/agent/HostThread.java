package org.alphadelta.chaos.nodes.agent;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.core.MonotonicClock;

/** One thread that runs actions in real time. Any thread may schedule an action. */
final class HostThread implements Scheduler {
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("chaos-host").factory());
  private final long startMillis = MonotonicClock.system().millis();
  private final Consumer<Throwable> failed;

  /** Creates the thread. {@code failed} receives whatever an action throws. */
  HostThread(Consumer<Throwable> failed) {
    this.failed = failed;
  }

  @Override
  public long nowMillis() {
    return MonotonicClock.system().millis() - startMillis;
  }

  @Override
  public void schedule(long millis, Runnable action) {
    Executor due =
        millis <= 0
            ? thread
            : CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, thread);
    due.execute(() -> run(action));
  }

  private void run(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException | Error e) {
      failed.accept(e);
    }
  }
}
