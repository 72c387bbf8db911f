package org.alphadelta.actor.peer.socket;

import java.util.Optional;
import org.alphadelta.wire.PeerMessage;

/**
 * Times a link with pings. Whoever carries the link could otherwise delay votes without bound,
 * while it lets just enough through to avoid silence.
 *
 * <p>It counts the ticks of {@link Silence}, and a ping's nonce is the tick at which it was sent.
 * Only the connection's actor writes, and any thread may read.
 */
public final class RoundTrip {
  private static final int TICKS_BETWEEN_PINGS = 4;

  /** A pong is prompt if it takes less than a second. */
  private static final int PROMPT_TICKS = 2;

  /** An idle link is slow after 8 s without a prompt pong. */
  public static final int SLOW_TICKS = 16;

  public static final int MINUTE_TICKS = 120;

  /** Each such amount of traffic excuses a tick, up to a minute: pings queue behind blocks. */
  private static final int BYTES_PER_TICK = 8 * 1024;

  /**
   * A search for another path pauses after this part of each minute, because handshakes cost CPU.
   */
  private static final int SEARCH_TICKS = 50;

  private volatile long ticks;
  private volatile long ticksSincePrompt;
  private volatile boolean slow;
  private long answered;
  private long bytes;
  private long bytesAtPing;
  private long bytesAtPromptPing;

  /**
   * Counts a tick, and returns the ping to send if one is due.
   *
   * @param silent whether nothing arrives, which is no sign of a slow path: the peer may be paused
   */
  public Optional<PeerMessage.Ping> tick(boolean silent) {
    long now = ticks + 1;
    long waited = ticksSincePrompt + (silent ? 0 : 1);
    ticks = now;
    ticksSincePrompt = waited;
    slow =
        waited >= Math.min(MINUTE_TICKS, SLOW_TICKS + (bytes - bytesAtPromptPing) / BYTES_PER_TICK);
    if (now % TICKS_BETWEEN_PINGS != 0) {
      return Optional.empty();
    }
    bytesAtPing = bytes;
    return Optional.of(new PeerMessage.Ping(now));
  }

  /** Counts bytes that were sent or received. */
  public void carried(int count) {
    bytes += count;
  }

  public void received(PeerMessage.Pong pong) {
    if (pong.nonce() > answered && pong.nonce() <= ticks) {
      answered = pong.nonce();
      if (ticks - answered < PROMPT_TICKS) {
        ticksSincePrompt = 0;
        bytesAtPromptPing = bytesAtPing;
        slow = false;
      }
    }
  }

  /** Returns whether a ping has been unanswered for this long. Only for the connection's actor. */
  public boolean isOverdue(long patienceTicks) {
    return ticks - answered >= TICKS_BETWEEN_PINGS + patienceTicks;
  }

  public boolean isSlow() {
    return slow;
  }

  public boolean isSearchDue() {
    return slow && ticksSincePrompt % MINUTE_TICKS < SEARCH_TICKS;
  }

  /** Returns the number of ticks for which the link has been timed. */
  public long ageTicks() {
    return ticks;
  }
}
