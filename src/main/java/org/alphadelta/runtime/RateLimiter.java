package org.alphadelta.runtime;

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
    return paidUntilMillis.getOrDefault(key, nowMillis) - nowMillis <= (burst - 1) * intervalMillis;
  }

  public void count(K key, long nowMillis) {
    paidUntilMillis.put(
        key, Math.max(nowMillis, paidUntilMillis.getOrDefault(key, nowMillis)) + intervalMillis);
  }

  /** Drops the keys that have their whole burst again. */
  public void forgetIdle(long nowMillis) {
    paidUntilMillis.values().removeIf(until -> until <= nowMillis);
  }
}
