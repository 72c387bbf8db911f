package org.alphadelta.node.chain.orders;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.alphadelta.core.MonotonicClock;

/**
 * Holds back the orders whose newest attempt was refused, because an attempt right afterwards would
 * fare no better, and each one costs the signer a record. Not thread-safe.
 */
final class RefusedOrders {
  /** The longest hold. An operator's approval or an expiry may have removed the cause by then. */
  static final Duration MAX_HOLD = Duration.ofSeconds(15);

  /** Ends after {@link #MAX_HOLD}, or once the chain has passed {@code lastHeight}. */
  private record Hold(long endMillis, long lastHeight) {}

  private final MonotonicClock clock;
  private final Map<KeptOrder.Name, Hold> holds = new HashMap<>();

  RefusedOrders(MonotonicClock clock) {
    this.clock = clock;
  }

  /** A mempool refuses because of its pending transfers, and a block changes those. */
  void holdUntilBlockAfter(KeptOrder.Name order, long height) {
    holds.put(order, new Hold(clock.millis() + MAX_HOLD.toMillis(), height));
  }

  /** No block changes the mind of a signer. */
  void hold(KeptOrder.Name order) {
    holdUntilBlockAfter(order, Long.MAX_VALUE);
  }

  boolean isHeld(KeptOrder.Name order, long height) {
    Hold hold = holds.get(order);
    return hold != null && clock.millis() < hold.endMillis() && height <= hold.lastHeight();
  }

  void forgetExpired() {
    long now = clock.millis();
    holds.values().removeIf(hold -> hold.endMillis() <= now);
  }
}
