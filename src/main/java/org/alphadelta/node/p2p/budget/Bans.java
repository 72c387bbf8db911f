package org.alphadelta.node.p2p.budget;

import java.time.Duration;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.CostAccount;

/**
 * The hosts that are banned for a minute because they flooded this node with TLS control records.
 * They are neither accepted nor dialed. Limiting the handshake rate would not be enough, because
 * one malicious TLS record can take as much CPU time as ten handshakes.
 */
public final class Bans {
  static final long MILLIS = Duration.ofMinutes(1).toMillis();

  /**
   * The maximum number of banned hosts that are remembered. Each ban takes a handshake, and the
   * node allows fewer handshakes than this during one ban. An attacker therefore cannot end a ban
   * early by filling the map with new bans.
   */
  private static final int MAX = 4_096;

  private final BoundedMap<CostAccount, Long> untilMillis = new BoundedMap<>(MAX);

  public void add(CostAccount address, long nowMillis) {
    untilMillis.put(address, nowMillis + MILLIS);
  }

  public boolean isBanned(CostAccount address, long nowMillis) {
    return untilMillis.get(address).filter(until -> nowMillis < until).isPresent();
  }
}
