package org.alphadelta.node.api.http;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.MonotonicClock;

/**
 * Limits how many large HTTP responses are being sent at once, so that slow readers cannot fill the
 * heap. At the limit, the server makes room by closing the connection of the oldest large response.
 * If that response is less than two seconds old, the server refuses the new response instead.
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
      Iterator<Map.Entry<Exchange, Long>> all = sending.entrySet().iterator();
      Map.Entry<Exchange, Long> oldest = all.next();
      if (now - oldest.getValue() < FAIR_TIME.toNanos()) {
        return false;
      }
      all.remove();
      oldest.getKey().connection().abort();
    }
    sending.put(exchange, now);
    return true;
  }

  synchronized void release(Exchange exchange) {
    sending.remove(exchange);
  }
}
