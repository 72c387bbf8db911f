package org.alphadelta.core;

/**
 * A token bucket that may be overdrawn, for work whose cost is known only afterwards. After each
 * piece of work, the caller adds its cost, expressed as time, to a debt. The debt shrinks as time
 * passes, and the caller starts no further work until it is paid off. Idle time is saved as credit,
 * up to a burst limit.
 *
 * <p>All times are nanoseconds of a {@link MonotonicClock}. This class is not thread-safe.
 */
public final class TokenBucket {
  private final long burstNanos;
  private long paidOffAtNanos;

  /**
   * Creates a rate limiter that at first allows work costing up to {@code burstNanos} to run
   * without waiting.
   */
  public TokenBucket(long burstNanos, long nowNanos) {
    this.burstNanos = burstNanos;
    this.paidOffAtNanos = nowNanos - burstNanos;
  }

  /**
   * Returns how long the caller must wait before it starts more work, in nanoseconds. A negative
   * value means no wait: it is the credit saved while idle.
   */
  public long requiredWaitNanos(long nowNanos) {
    return Math.max(paidOffAtNanos - nowNanos, -burstNanos);
  }

  /**
   * Records the cost of finished work as a debt that elapsed time pays off. Returns how long the
   * caller must now wait before more work, as {@link #requiredWaitNanos} does.
   */
  public long charge(long costNanos, long nowNanos) {
    paidOffAtNanos = nowNanos + requiredWaitNanos(nowNanos) + costNanos;
    return requiredWaitNanos(nowNanos);
  }
}
