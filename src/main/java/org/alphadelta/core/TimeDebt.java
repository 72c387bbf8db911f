package org.alphadelta.core;

/**
 * Limits the rate of work whose cost is known only afterwards, like a token bucket that may be
 * overdrawn. Each charge adds to a debt, and elapsed time pays it off. The caller starts no further
 * work while there is debt. Idle time is saved as credit, up to a burst limit.
 *
 * <p>All times are nanoseconds of a {@link MonotonicClock}. This class is not thread-safe.
 */
public final class TimeDebt {
  private final long burstNanos;
  private long paidOffAtNanos;

  /** Starts with the full credit of {@code burstNanos}. */
  public TimeDebt(long burstNanos, long nowNanos) {
    this.burstNanos = burstNanos;
    this.paidOffAtNanos = nowNanos - burstNanos;
  }

  /** Returns the time until the debt is paid off, or the saved credit as a negative number. */
  public long owedNanos(long nowNanos) {
    return Math.max(paidOffAtNanos - nowNanos, -burstNanos);
  }

  /** Adds a cost to the debt and returns the new value of {@link #owedNanos}. */
  public long charge(long costNanos, long nowNanos) {
    paidOffAtNanos = nowNanos + owedNanos(nowNanos) + costNanos;
    return owedNanos(nowNanos);
  }
}
