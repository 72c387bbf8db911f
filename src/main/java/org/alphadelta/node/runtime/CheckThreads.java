package org.alphadelta.node.runtime;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.protocol.wire.PeerClass;

/**
 * Threads that take turns from one {@link FairQueue}, and charge it their CPU time. They start when
 * there is work for them and end when they are idle. Thread-safe.
 */
final class CheckThreads {
  /** How long an idle thread waits for more work before it exits. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final String name;
  private final int most;
  private final MonotonicClock clock;
  private final LongSupplier cpuNanos;
  private final FairQueue<BooleanSupplier> queue;
  private int running;

  /** Creates up to {@code most} threads that share the budgets of {@code queue}. */
  CheckThreads(
      String name,
      int most,
      FairQueue<BooleanSupplier> queue,
      MonotonicClock clock,
      LongSupplier cpuNanos) {
    this.name = name;
    this.most = most;
    this.clock = clock;
    this.cpuNanos = cpuNanos;
    this.queue = queue;
  }

  /** Queues work. {@code step} runs once in each of the peer's turns, until it returns false. */
  synchronized void add(PeerClass from, String peer, BooleanSupplier step) {
    queue.add(from, peer, step);
    notify(); // Any thread can do the work, so waking one is enough.
    if (running < most) {
      startThread();
    }
  }

  /**
   * Runs brief work on the calling thread, unless it would overtake others or exceed the budget.
   */
  void runInlineOrEnqueue(PeerClass from, String peer, BooleanSupplier step) {
    if (canRunNow(from)) {
      long before = cpuNanos.getAsLong();
      boolean more = step.getAsBoolean();
      chargeAndRequeue(
          new FairQueue.Turn<>(from, peer, step), false, cpuNanos.getAsLong() - before);
      if (!more) {
        return;
      }
    }
    add(from, peer, step);
  }

  private synchronized boolean canRunNow(PeerClass from) {
    return queue.canRunNow(from, clock.nanos());
  }

  private void startThread() {
    running++;
    Thread.ofPlatform().name(name).daemon().start(this::run);
  }

  private void run() {
    try {
      Optional<FairQueue.Turn<BooleanSupplier>> turn = awaitWork();
      long chargedNanos = cpuNanos.getAsLong();
      while (turn.isPresent()) {
        boolean more = turn.get().work().getAsBoolean();
        long usedNanos = cpuNanos.getAsLong() - chargedNanos;
        chargedNanos += usedNanos;
        chargeAndRequeue(turn.get(), more, usedNanos);
        turn = awaitWork();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      onThreadExit();
    }
  }

  /** Waits for the next piece of work. Returns empty after the idle timeout. */
  private synchronized Optional<FairQueue.Turn<BooleanSupplier>> awaitWork()
      throws InterruptedException {
    long idleFrom = clock.nanos();
    long now = idleFrom;
    Optional<FairQueue.Turn<BooleanSupplier>> next = queue.poll(now);
    while (next.isEmpty() && now - idleFrom < IDLE_NANOS) {
      long pause = queue.delayUntilNextNanos(now).orElse(IDLE_NANOS);
      wait(pause / 1_000_000, (int) (pause % 1_000_000));
      now = clock.nanos();
      next = queue.poll(now);
    }
    return next;
  }

  private synchronized void chargeAndRequeue(
      FairQueue.Turn<BooleanSupplier> turn, boolean more, long usedNanos) {
    queue.charge(turn.from(), usedNanos, clock.nanos());
    if (more) {
      queue.requeue(turn);
    }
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
