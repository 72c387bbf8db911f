package org.alphadelta.node.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Allows each key a burst of events, and then one event in each interval. Not thread-safe. */
public final class RateLimiter<K> {
  private final long intervalMillis;
  private final int burst;
  private final Map<K, Long> paidUntilMillis = new HashMap<>();

  public RateLimiter(Duration interval, int burst) {
    this.intervalMillis = interval.toMillis();
    this.burst = burst;
  }

  public boolean allows(K key, long nowMillis) {
    return allows(key, nowMillis, intervalMillis);
  }

  private boolean allows(K key, long nowMillis, long costMillis) {
    return paidUntilMillis.getOrDefault(key, nowMillis) - nowMillis <= (burst - 1) * costMillis;
  }

  public void recordEvent(K key, long nowMillis) {
    recordEvent(key, nowMillis, intervalMillis);
  }

  private void recordEvent(K key, long nowMillis, long costMillis) {
    paidUntilMillis.put(
        key, Math.max(nowMillis, paidUntilMillis.getOrDefault(key, nowMillis)) + costMillis);
  }

  /** Counts an event if it is allowed, and returns whether it was. */
  public boolean tryAcquire(K key, long nowMillis) {
    return tryAcquire(key, nowMillis, 1);
  }

  /**
   * Like {@link #tryAcquire(Object, long)}, as if the interval were {@code slowdown} times as long.
   */
  public boolean tryAcquire(K key, long nowMillis, int slowdown) {
    long costMillis = slowdown * intervalMillis;
    boolean isAllowed = allows(key, nowMillis, costMillis);
    if (isAllowed) {
      recordEvent(key, nowMillis, costMillis);
    }
    return isAllowed;
  }

  /**
   * Returns how many keys have had an event, without those that {@link #forgetIdle} has dropped.
   */
  public int keyCount() {
    return paidUntilMillis.size();
  }

  /** Drops the keys that have their whole burst again. */
  public void forgetIdle(long nowMillis) {
    paidUntilMillis.values().removeIf(until -> until <= nowMillis);
  }
}
