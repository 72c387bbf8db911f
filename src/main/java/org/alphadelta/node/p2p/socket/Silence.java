package org.alphadelta.node.p2p.socket;

import java.time.Duration;

/**
 * Measures how long a connection has delivered nothing, to notice early that a NAT or a firewall
 * has dropped it. A running peer announces its height every second and answers pings.
 *
 * <p>Silence alone closes a connection only after {@code PeerSettings#silence}. Before that, a
 * silent connection is closed only when a new connection to the same node replaces it, so a slow
 * peer is not cut off.
 *
 * <p>The connection's actor counts ticks instead of reading a clock, so that a pause of this node
 * does not count against the peer. Only that actor writes, and any thread may read.
 */
public final class Silence {
  /** With the standard timeout of 30 s, a tick lasts half a second. */
  private static final int TICKS_PER_TIMEOUT = 60;

  private static final int PING_TICKS = 3;
  public static final int SUSPECT_TICKS = 5;
  static final int LOST_TICKS = 10;

  private volatile int ticks;

  /** Returns the length of a tick, given the silence after which a connection is closed. */
  public static Duration tickDuration(Duration timeout) {
    return timeout.dividedBy(TICKS_PER_TIMEOUT);
  }

  public void reset() {
    ticks = 0;
  }

  /** Counts a tick, and returns whether the peer should be pinged now. */
  public boolean tick() {
    int next = Math.min(LOST_TICKS, ticks + 1);
    ticks = next;
    return next == PING_TICKS;
  }

  /** Returns whether a new connection to the same node replaces this connection. */
  public boolean isSilentEnoughToReplace() {
    return ticks >= SUSPECT_TICKS;
  }

  /** Returns whether this node should dial the peer again, while the connection stays open. */
  public boolean isProbablyDead() {
    return ticks >= LOST_TICKS;
  }
}
