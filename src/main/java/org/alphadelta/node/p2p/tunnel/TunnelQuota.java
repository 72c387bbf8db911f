package org.alphadelta.node.p2p.tunnel;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.runtime.RateLimiter;

/** Limits how many tunnels each member has open through this node, and how fast it opens them. */
final class TunnelQuota {

  /** Enough for the machines of a cluster, on the old and the new chains of an upgrade. */
  static final Limit RELAYED = new Limit(8, Duration.ofSeconds(2));

  /**
   * The limit for tunnels that end here. It is much higher than {@link #RELAYED}, so that the
   * members behind an honest relay cannot use up its quota. Its pace is that of handshakes from a
   * member's host.
   */
  static final Limit ACCEPTED = new Limit(4 * Committee.MAX_MEMBERS, Duration.ofMillis(64));

  private static final int MAX_BURST = 128;

  record Limit(int open, Duration interval) {}

  /**
   * The tunnels that one account opens to one target. A connected machine is one target under all
   * its names.
   */
  record Key(PublicKey account, PublicKey target) {}

  private final Multiset<Key> open = HashMultiset.create();
  private final Map<Limit, RateLimiter<Key>> limiters = new HashMap<>();

  /** Counts a new tunnel, or returns false if it exceeds the limit. */
  boolean tryAcquire(Key key, Limit limit, long nowMillis) {
    RateLimiter<Key> limiter =
        limiters.computeIfAbsent(
            limit, first -> new RateLimiter<>(first.interval(), Math.min(first.open(), MAX_BURST)));
    if (open.count(key) >= limit.open() || !limiter.allows(key, nowMillis)) {
      return false;
    }
    limiter.recordEvent(key, nowMillis);
    open.add(key);
    return true;
  }

  void release(Key key) {
    open.remove(key);
  }

  void forgetIdle(long nowMillis) {
    limiters.values().forEach(limiter -> limiter.forgetIdle(nowMillis));
  }
}
