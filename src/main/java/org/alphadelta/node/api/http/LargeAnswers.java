package org.alphadelta.node.api.http;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;

/**
 * Limits how many large HTTP responses are being sent at once, so that slow readers cannot fill the
 * heap. At the limit, the server makes room by closing a connection: that of the oldest response to
 * the subnet with the most. It refuses the new response instead if that one is less than two
 * seconds old, unless the subnet has at least two more than the new client's.
 */
final class LargeAnswers {
  /** A response with more bytes than this is large. */
  static final int BYTES = 64 * 1024;

  private static final int MAX = 4;
  private static final Duration FAIR_TIME = Duration.ofSeconds(2);

  private final MonotonicClock clock;
  private final Map<Exchange, Long> sending = new LinkedHashMap<>();

  LargeAnswers(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * Asks for permission to send a large response, since only a few may be in progress at once. If
   * the result is true, the caller must call {@link #release} after sending.
   */
  synchronized boolean tryAcquire(Exchange exchange) {
    long now = clock.nanos();
    if (sending.size() >= MAX) {
      Map.Entry<Exchange, Long> victim =
          Collections.max(
              sending.entrySet(), Comparator.comparingLong(one -> countOfSubnet(one.getKey())));
      if (now - victim.getValue() < FAIR_TIME.toNanos()
          && countOfSubnet(victim.getKey()) <= countOfSubnet(exchange) + 1) {
        return false;
      }
      victim.getKey().connection().abort();
      sending.remove(victim.getKey());
    }
    sending.put(exchange, now);
    return true;
  }

  private long countOfSubnet(Exchange exchange) {
    Bytes subnet = subnetOf(exchange);
    return sending.keySet().stream().map(LargeAnswers::subnetOf).filter(subnet::equals).count();
  }

  private static Bytes subnetOf(Exchange exchange) {
    return exchange.connection().client().range().subnet();
  }

  synchronized void release(Exchange exchange) {
    sending.remove(exchange);
  }
}
