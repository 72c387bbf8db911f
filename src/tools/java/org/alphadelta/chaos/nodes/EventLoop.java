package org.alphadelta.chaos.nodes;

import java.time.Duration;
import java.util.Comparator;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.alphadelta.chaos.history.Scheduler;

/**
 * The one thread that handles a run's events. Other threads hand their results over with {@link
 * #execute}. The time stays at 0 until {@link #startClock}, so that JVM starts do not count.
 */
public final class EventLoop implements Scheduler, Executor {
  /** The longest time between two checks of the condition that ends {@link #runUntil}. */
  private static final long IDLE_MILLIS = 20;

  private record Timer(long dueMillis, long number, Runnable action) {}

  private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
  private final Queue<Timer> timers =
      new PriorityQueue<>(
          Comparator.comparingLong(Timer::dueMillis).thenComparingLong(Timer::number));
  private OptionalLong startNanos = OptionalLong.empty();
  private long latestMillis = Long.MAX_VALUE;
  private long startWallMillis;
  private long timerCount;

  /** Converts a time since 1970 to the time of the run. */
  long toRunMillis(long wallMillis) {
    return startNanos.isEmpty() ? 0 : Math.clamp(wallMillis - startWallMillis, 0, latestMillis);
  }

  public void startClock() {
    startWallMillis = System.currentTimeMillis();
    startNanos = OptionalLong.of(System.nanoTime());
  }

  /** Keeps the time where it is, so that the nodes' shutdown does not count either. */
  public void stopClock() {
    latestMillis = nowMillis();
  }

  @Override
  public long nowMillis() {
    return startNanos.isEmpty()
        ? 0
        : Math.min(
            latestMillis,
            TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos.getAsLong()));
  }

  @Override
  public void schedule(long millis, Runnable action) {
    timers.add(new Timer(nowMillis() + millis, timerCount++, action));
  }

  /** Runs an action on the loop's thread. Any thread may call this. */
  @Override
  public void execute(Runnable action) {
    inbox.add(action);
  }

  /**
   * Answers a question on the loop's thread. Only another thread may call this, and an interrupt
   * ends its wait.
   */
  <T> T callAndWait(Supplier<T> question) {
    try {
      return CompletableFuture.supplyAsync(question, this).get();
    } catch (InterruptedException runIsOver) {
      throw new CancellationException();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Starts blocking work on a thread of its own. If the work throws, so does the loop. */
  public Thread runInBackground(String name, Runnable work) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .uncaughtExceptionHandler(this::rethrowOnLoop)
        .start(work);
  }

  private void rethrowOnLoop(Thread thread, Throwable cause) {
    execute(
        () -> {
          throw new IllegalStateException(thread.getName() + " has failed: " + cause, cause);
        });
  }

  /** Handles events on the calling thread until the condition holds. */
  public void runUntil(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Timer next = timers.peek();
      long wait = next == null ? IDLE_MILLIS : next.dueMillis() - nowMillis();
      if (wait <= 0) {
        timers.remove().action().run();
        continue;
      }
      Runnable action = inbox.poll(Math.min(wait, IDLE_MILLIS), TimeUnit.MILLISECONDS);
      if (action != null) {
        action.run();
      }
    }
  }

  /** Handles events until the condition holds or the time is up, and returns whether it holds. */
  public boolean runUntil(Duration patience, BooleanSupplier condition)
      throws InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    runUntil(() -> condition.getAsBoolean() || System.nanoTime() - end > 0);
    return condition.getAsBoolean();
  }
}
