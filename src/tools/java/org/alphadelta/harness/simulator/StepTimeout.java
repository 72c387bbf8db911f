package org.alphadelta.harness.simulator;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Notices a step of a simulation that loops or blocks. A step that computes is charged only its CPU
 * time, because the machine may be overloaded. A step that waits is charged the real time.
 */
public final class StepTimeout {
  /** The patience is spent in so many polls, so that a pause of the whole JVM costs only one. */
  static final int POLLS = 20;

  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
  private final Thread thread;
  private final LongSupplier steps;
  private final Duration patience;
  private Duration spent = Duration.ZERO;
  private long seenSteps;
  private long cpuNanos;

  /** Watches a platform thread. {@code steps} counts its steps, from 0. */
  public StepTimeout(Thread thread, LongSupplier steps, Duration patience) {
    this.thread = thread;
    this.steps = steps;
    this.patience = patience;
  }

  /** Returns how long to wait before each call of {@link #chargeInterval}. */
  public Duration pollInterval() {
    return patience.dividedBy(POLLS);
  }

  public void chargeInterval() {
    long usedNanos = threads.getThreadCpuTime(thread.threadId()) - cpuNanos;
    cpuNanos += usedNanos;
    long currentSteps = steps.getAsLong();
    spent =
        currentSteps == seenSteps
            ? spent.plus(
                usedNanos > 0 && isComputing() ? Duration.ofNanos(usedNanos) : pollInterval())
            : Duration.ZERO;
    seenSteps = currentSteps;
  }

  public boolean hasExpired() {
    return spent.compareTo(patience) >= 0;
  }

  private boolean isComputing() {
    ThreadInfo info = threads.getThreadInfo(thread.threadId());
    // In Java 25, ThreadInfo says WAITING for as long as the thread carries a virtual one.
    return info != null && !info.isInNative() && thread.getState() == Thread.State.RUNNABLE;
  }
}
