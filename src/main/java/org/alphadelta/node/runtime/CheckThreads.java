package org.alphadelta.node.runtime;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.node.runtime.PeerWork.Turn;

/**
 * Threads that take turns from one {@link PeerWork}, and charge it their CPU time. They start when
 * there is work for them and end when they are idle. Thread-safe.
 */
final class CheckThreads {
  /** How long an idle thread waits for more work before it exits. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String name;
  private final int most;
  private final MonotonicClock clock;
  private final LongSupplier cpuNanos;
  private final PeerWork<BooleanSupplier> queue;
  private int running;

  /** Creates up to {@code most} threads that share the budgets of {@code queue}. */
  CheckThreads(
      String name,
      int most,
      PeerWork<BooleanSupplier> queue,
      MonotonicClock clock,
      LongSupplier cpuNanos) {
    this.name = name;
    this.most = most;
    this.clock = clock;
    this.cpuNanos = cpuNanos;
    this.queue = queue;
  }

  /** Queues work. Its step runs once in each of the account's turns, until it returns false. */
  synchronized void add(Turn<BooleanSupplier> turn) {
    queue.add(turn, clock.nanos());
    wakeThread();
  }

  /**
   * Runs brief work of a single step on the calling thread, unless it would overtake others or
   * exceed the budget.
   */
  void runInlineOrEnqueue(Turn<BooleanSupplier> turn) {
    if (addAndTryTakeAtOnce(turn)) {
      runAndCharge(turn, cpuNanos.getAsLong());
    }
  }

  private synchronized boolean addAndTryTakeAtOnce(Turn<BooleanSupplier> turn) {
    FairQueue<Turn<BooleanSupplier>> own = queue.queue(turn.from());
    long now = clock.nanos();
    boolean isFirst = own.isEmpty();
    queue.add(turn, now);
    if (isFirst && own.poll(now).isPresent()) {
      return true;
    }
    wakeThread();
    return false;
  }

  private synchronized void wakeThread() {
    notify(); // Any thread can do the work, so waking one is enough.
    if (running < most) {
      startThread();
    }
  }

  private void startThread() {
    running++;
    Thread.ofPlatform().name(name).daemon().start(this::run);
  }

  private void run() {
    try {
      Optional<Turn<BooleanSupplier>> turn = awaitWork();
      long chargedNanos = cpuNanos.getAsLong();
      while (turn.isPresent()) {
        chargedNanos = runAndCharge(turn.get(), chargedNanos);
        turn = awaitWork();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      onThreadExit();
    }
  }

  /** Waits for the next piece of work. Returns empty after the idle timeout. */
  private synchronized Optional<Turn<BooleanSupplier>> awaitWork() throws InterruptedException {
    long idleFrom = clock.nanos();
    long now = idleFrom;
    Optional<Turn<BooleanSupplier>> next = queue.poll(now);
    while (next.isEmpty() && now - idleFrom < IDLE_NANOS) {
      long pause = queue.delayUntilNextNanos(now).orElse(IDLE_NANOS);
      wait(pause / 1_000_000, (int) (pause % 1_000_000));
      now = clock.nanos();
      next = queue.poll(now);
    }
    return next;
  }

  /** Runs one step, and charges the thread's CPU time since {@code fromNanos}. Returns its end. */
  private long runAndCharge(Turn<BooleanSupplier> turn, long fromNanos) {
    boolean more = false;
    long untilNanos;
    try {
      more = turn.work().getAsBoolean();
    } finally {
      untilNanos = cpuNanos.getAsLong();
      requeueAndCharge(turn, more, untilNanos - fromNanos);
    }
    return untilNanos;
  }

  private synchronized void requeueAndCharge(
      Turn<BooleanSupplier> turn, boolean more, long usedNanos) {
    long now = clock.nanos();
    if (more) { // first, so that the account keeps its credit
      queue.queue(turn.from()).addFirst(turn.account(), turn, now);
    }
    queue.charge(turn, usedNanos, now);
  }

  /**
   * Called when a thread exits, normally or with an exception. Starts a new thread if work is still
   * queued.
   */
  private synchronized void onThreadExit() {
    running--;
    if (queue.delayUntilNextNanos(clock.nanos()).isPresent()) {
      startThread();
    }
  }
}
