package org.alphadelta.harness;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the bodies of payment orders for an admin port. */
public final class AdminOrders {
  private static final AtomicLong ORDERS = new AtomicLong();

  private AdminOrders() {}

  /** Returns an idempotent order with a nonce of its own. The caller may add fields. */
  public static Map<String, Object> next(String chain, String to, long credits) {
    String nonce = "%032x".formatted(ORDERS.incrementAndGet());
    return new LinkedHashMap<>(
        Map.of(
            "chain", chain, "to", to, "amount", "" + credits, "idempotent", true, "nonce", nonce));
  }
}
