package org.alphadelta.node.runtime;

import com.google.common.annotations.VisibleForTesting;
import java.time.Duration;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.TokenBucket;

/**
 * Knows whether consensus needs the processor, and so decides what work for clients and peers
 * costs. While it does, each budget is limited to its share of a core. Otherwise it may use a whole
 * core. Thread-safe.
 *
 * <p>Consensus needs the processor while an engine or a ledger handles a message, and then for
 * three times as long, because more usually follows. So the shares apply without a break once these
 * actors work for a quarter of the time. Their work is measured in elapsed time, so a flood that
 * slows them down lengthens its own limit. A chain that only waits needs nothing.
 */
public final class ProcessorDemand {
  private static final int RESERVED_PER_WORK = 3;

  /** A disk that hung, or a long sync, must not limit clients for long afterwards. */
  static final long MAX_RESERVED_NANOS = Duration.ofSeconds(1).toNanos();

  private final MonotonicClock clock;
  private final TokenBucket reserved;
  private int working;
  private long sinceNanos;

  public ProcessorDemand(MonotonicClock clock) {
    this.clock = clock;
    this.reserved = new TokenBucket(0, clock.nanos());
  }

  /** Returns a demand that never ends, for a budget whose share always applies. */
  public static ProcessorDemand alwaysBusy() {
    ProcessorDemand demand = new ProcessorDemand(() -> 0);
    demand.beginWork();
    return demand;
  }

  /** Runs work of consensus. */
  public void runConsensusWork(Runnable work) {
    beginWork();
    try {
      work.run();
    } finally {
      endWork();
    }
  }

  @VisibleForTesting
  public synchronized void beginWork() {
    if (working++ == 0) {
      sinceNanos = clock.nanos();
    }
  }

  private synchronized void endWork() {
    if (--working == 0) {
      long worked = clock.nanos() - sinceNanos;
      long room = MAX_RESERVED_NANOS - reserved.requiredWaitNanos(sinceNanos);
      reserved.charge(worked + Math.min(RESERVED_PER_WORK * worked, room), sinceNanos);
    }
  }

  /**
   * Returns the time that a budget needs to pay off {@code workNanos}.
   *
   * @param share the cores that the budget may use while consensus needs the processor
   */
  public synchronized long budgetCostNanos(long workNanos, double share) {
    boolean isNeeded = working > 0 || reserved.requiredWaitNanos(clock.nanos()) > 0;
    return Math.round(workNanos / (isNeeded ? share : Math.max(1, share)));
  }
}
