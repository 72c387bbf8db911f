package org.alphadelta.api.http;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.MonotonicClock;

/**
 * Answers that are too long to be all in memory for everybody who reads slowly: few at a time. When
 * another one is needed, the oldest loses its connection, but not before its client had a fair
 * time.
 */
final class LargeAnswers {
  /** Longer ones count. */
  static final int BYTES = 64 * 1024;

  private static final int MOST = 4;
  private static final Duration FAIR_TIME = Duration.ofSeconds(2);

  private final MonotonicClock clock;
  private final Map<HttpConnection.Exchange, Long> sending = new LinkedHashMap<>();

  LargeAnswers(MonotonicClock clock) {
    this.clock = clock;
  }

  /** Whether this answer may be sent; {@link #sent} must follow. */
  synchronized boolean begin(HttpConnection.Exchange exchange) {
    long now = clock.nanos();
    if (sending.size() >= MOST) {
      Iterator<Map.Entry<HttpConnection.Exchange, Long>> all = sending.entrySet().iterator();
      Map.Entry<HttpConnection.Exchange, Long> oldest = all.next();
      if (now - oldest.getValue() < FAIR_TIME.toNanos()) {
        return false;
      }
      all.remove();
      oldest.getKey().abort();
    }
    sending.put(exchange, now);
    return true;
  }

  synchronized void sent(HttpConnection.Exchange exchange) {
    sending.remove(exchange);
  }
}
