package org.alphadelta.actor.peer;

import java.time.Duration;
import org.alphadelta.actor.BoundedMap;

/**
 * Addresses that are not accepted, and hosts that are not dialed, for a while. One record of TLS
 * can cost ten handshakes before anybody sees what it holds, so its sender must not bring the next
 * at the pace of handshakes. Time comes in as an argument.
 */
final class Bans {
  static final long MILLIS = Duration.ofMinutes(1).toMillis();

  /** More than can shake hands in that time. */
  private static final int MOST = 4_096;

  private final BoundedMap<CostAccount, Long> untilMillis = new BoundedMap<>(MOST);

  void add(CostAccount address, long nowMillis) {
    untilMillis.put(address, nowMillis + MILLIS);
  }

  boolean has(CostAccount address, long nowMillis) {
    return untilMillis.get(address).filter(until -> nowMillis < until).isPresent();
  }
}
