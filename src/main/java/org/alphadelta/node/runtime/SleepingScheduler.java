package org.alphadelta.node.runtime;

import akka.actor.AbstractScheduler;
import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.event.LoggingAdapter;
import com.typesafe.config.Config;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.alphadelta.core.MonotonicClock;
import scala.concurrent.ExecutionContext;
import scala.concurrent.duration.FiniteDuration;

/**
 * Runs the timers of an actor system. Akka's own scheduler wakes at every tick. This one sleeps
 * until the next tick at which a timer is due.
 *
 * <p>A timer with a fixed rate repeats at the multiples of its interval, so that polls share their
 * wake-ups. It skips the runs that it has missed, and leaves at least half an interval between two.
 */
public final class SleepingScheduler extends AbstractScheduler implements Closeable {

  /** Longer delays could overflow. */
  private static final long MAX_DELAY_NANOS = Long.MAX_VALUE / 4;

  private static final long MAX_SLEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final MonotonicClock clock = MonotonicClock.system();
  private final long startNanos = clock.nanos();
  private final long tickNanos;
  private final Thread thread;
  private final NavigableSet<Task> tasks =
      new TreeSet<>(
          Comparator.<Task>comparingLong(task -> task.dueNanos)
              .thenComparingLong(task -> task.number));

  private long added;
  private long wakeNanos;
  private volatile boolean isClosed;

  /** Akka calls this for {@code akka.scheduler.implementation}. */
  public SleepingScheduler(Config config, LoggingAdapter unused, ThreadFactory threads) {
    this.tickNanos = config.getDuration("akka.scheduler.tick-duration").toNanos();
    this.thread = threads.newThread(this::run);
    thread.start();
  }

  @Override
  public Cancellable scheduleOnce(
      FiniteDuration delay, Runnable action, ExecutionContext executor) {
    return scheduleTask(new Task(action, executor, 0), delay);
  }

  @Override
  @SuppressWarnings("deprecation") // scheduleAtFixedRate calls it
  public Cancellable schedule(
      FiniteDuration delay, FiniteDuration interval, Runnable action, ExecutionContext executor) {
    return scheduleTask(
        new Task(action, executor, Math.clamp(interval.toNanos(), tickNanos, MAX_DELAY_NANOS)),
        delay);
  }

  @Override
  public double maxFrequency() {
    return (double) TimeUnit.SECONDS.toNanos(1) / tickNanos;
  }

  /** Drops all timers, but runs those that end the threads of Akka's dispatchers. */
  @Override
  public void close() {
    isClosed = true;
    LockSupport.unpark(thread);
    takeDue(Long.MAX_VALUE).stream()
        .filter(task -> task.action instanceof Scheduler.TaskRunOnClose)
        .forEach(task -> task.runAndReportFailure(task.action));
  }

  private Task scheduleTask(Task task, FiniteDuration delay) {
    long nanos = Math.min(delay.toNanos(), MAX_DELAY_NANOS);
    if (nanos <= 0 && !isClosed) {
      task.executor.execute(task);
    } else if (!add(task, elapsedNanos() + nanos)) {
      // Akka recognizes a shutdown by these two types.
      throw new IllegalStateException(new SchedulerException("the actor system has terminated"));
    }
    return task;
  }

  private synchronized boolean add(Task task, long dueNanos) {
    if (isClosed || task.isCancelled) {
      return false;
    }
    task.dueNanos = dueNanos;
    task.number = ++added;
    tasks.add(task);
    if (roundUp(dueNanos, tickNanos) < wakeNanos) {
      wakeNanos = 0;
      LockSupport.unpark(thread);
    }
    return true;
  }

  private synchronized boolean remove(Task task) {
    boolean stops = tasks.remove(task) || (task.intervalNanos > 0 && !task.isCancelled);
    if (stops) {
      task.isCancelled = true;
    }
    return stops;
  }

  private void run() {
    while (!isClosed) {
      takeDue(elapsedNanos())
          .forEach(task -> task.runAndReportFailure(() -> task.executor.execute(task)));
      long sleepNanos = planWakeUp() - elapsedNanos();
      if (sleepNanos > 0 && !isClosed) {
        LockSupport.parkNanos(sleepNanos);
      }
    }
  }

  private synchronized List<Task> takeDue(long nowNanos) {
    wakeNanos = 0;
    List<Task> due = new ArrayList<>();
    while (!tasks.isEmpty() && tasks.first().dueNanos <= nowNanos) {
      due.add(tasks.removeFirst());
    }
    return due;
  }

  private synchronized long planWakeUp() {
    wakeNanos =
        tasks.isEmpty()
            ? elapsedNanos() + MAX_SLEEP_NANOS
            : roundUp(tasks.first().dueNanos, tickNanos);
    return wakeNanos;
  }

  private long elapsedNanos() {
    return clock.nanos() - startNanos;
  }

  private static long roundUp(long nanos, long step) {
    return Math.ceilDiv(nanos, step) * step;
  }

  private final class Task implements Cancellable, Runnable {
    final Runnable action;
    final ExecutionContext executor;

    /** Zero for a single run. */
    final long intervalNanos;

    long dueNanos;
    long number;
    volatile boolean isCancelled;

    Task(Runnable action, ExecutionContext executor, long intervalNanos) {
      this.action = action;
      this.executor = executor;
      this.intervalNanos = intervalNanos;
    }

    @Override
    public void run() {
      try {
        action.run();
      } catch (SchedulerException receiverStopped) {
        return;
      }
      if (intervalNanos > 0) {
        add(this, roundUp(elapsedNanos() + intervalNanos / 2, intervalNanos));
      }
    }

    void runAndReportFailure(Runnable step) {
      try {
        step.run();
      } catch (RuntimeException failure) {
        executor.reportFailure(failure);
      }
    }

    @Override
    public boolean cancel() {
      return remove(this);
    }

    @Override
    public boolean isCancelled() {
      return isCancelled;
    }
  }
}
