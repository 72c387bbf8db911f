package org.alphadelta.actor.peer.socket;

import java.time.Duration;
import java.util.Optional;
import org.alphadelta.wire.PeerMessage;

/**
 * Measures the round trip of a tunnel with pings. A relay could otherwise delay votes without
 * bound, while it lets just enough through to avoid silence. Like {@link Silence}, it counts ticks.
 */
public final class RoundTrip {

  private static final int TICKS_BETWEEN_PINGS = 4;

  private final long patienceTicks;
  private long nonce;
  private boolean awaited;
  private int ticks;

  public RoundTrip(Duration patience, Duration tick) {
    this.patienceTicks = patience.dividedBy(tick);
  }

  /** Counts a tick, and returns the ping to send if one is due. */
  public Optional<PeerMessage.Ping> tick() {
    if (++ticks < TICKS_BETWEEN_PINGS || awaited) {
      return Optional.empty();
    }
    ticks = 0;
    awaited = true;
    return Optional.of(new PeerMessage.Ping(++nonce));
  }

  public void received(PeerMessage.Pong pong) {
    awaited &= pong.nonce() != nonce;
  }

  public boolean isOverdue() {
    return awaited && ticks >= patienceTicks;
  }
}
