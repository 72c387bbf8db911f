package org.alphadelta.harness.simulator;

import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The timers of HikariCP, in virtual time. Each task runs on a new thread. */
final class SimulatedScheduler extends ScheduledThreadPoolExecutor {
  private final SimulatedProcess process = SimulatedProcess.current();

  SimulatedScheduler() {
    super(
        0,
        task -> {
          throw new UnsupportedOperationException("Add this method to SimulatedScheduler.");
        });
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
    return scheduleWithFixedDelay(work, delay, 0, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable work, long first, long pause, TimeUnit unit) {
    Task task = new Task(work, unit.toNanos(pause));
    task.runAfter(unit.toNanos(first));
    return task;
  }

  private final class Task extends FutureTask<Boolean> implements ScheduledFuture<Boolean> {
    private final long pauseNanos;
    private long dueNanos;

    Task(Runnable work, long pauseNanos) {
      super(work, true);
      this.pauseNanos = pauseNanos;
    }

    void runAfter(long nanos) {
      dueNanos = process.simulation.nanos() + nanos;
      process.simulation.after(nanos, process, () -> process.execute(this));
    }

    @Override
    public void run() {
      if (isShutdown()) {
        cancel(false);
      } else if (pauseNanos == 0) {
        super.run();
      } else if (runAndReset()) {
        runAfter(pauseNanos);
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueNanos - process.simulation.nanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
