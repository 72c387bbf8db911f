package org.alphadelta.actor.peer;

import java.time.Duration;
import org.alphadelta.actor.BoundedMap;

/**
 * Temporarily banned hosts, which are neither accepted nor dialed. A single malicious TLS record
 * can cost as much CPU as ten handshakes, so limiting the handshake rate is not enough.
 */
final class Bans {
  static final long MILLIS = Duration.ofMinutes(1).toMillis();

  /**
   * The maximum number of banned hosts. It exceeds the number of handshakes that are possible
   * during one ban period.
   */
  private static final int MAX = 4_096;

  private final BoundedMap<CostAccount, Long> untilMillis = new BoundedMap<>(MAX);

  void add(CostAccount address, long nowMillis) {
    untilMillis.put(address, nowMillis + MILLIS);
  }

  boolean has(CostAccount address, long nowMillis) {
    return untilMillis.get(address).filter(until -> nowMillis < until).isPresent();
  }
}
