package org.alphadelta.api.http;

import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.alphadelta.core.MonotonicClock;

/**
 * Limits how many large responses are being sent at once, so that slow readers cannot fill the
 * heap. At the limit, a new response evicts the oldest connection, unless that connection has had
 * less than two seconds to read.
 */
final class LargeAnswers {
  /** A response with more bytes than this is large. */
  static final int BYTES = 64 * 1024;

  private static final int MOST = 4;
  private static final Duration FAIR_TIME = Duration.ofSeconds(2);

  private final MonotonicClock clock;
  private final Map<Exchange, Long> sending = new LinkedHashMap<>();

  LargeAnswers(MonotonicClock clock) {
    this.clock = clock;
  }

  /**
   * Returns whether this large response may be sent. If so, {@link #sent} must be called
   * afterwards.
   */
  synchronized boolean begin(Exchange exchange) {
    long now = clock.nanos();
    if (sending.size() >= MOST) {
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

  synchronized void sent(Exchange exchange) {
    sending.remove(exchange);
  }
}
