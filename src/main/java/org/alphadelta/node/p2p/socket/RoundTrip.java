package org.alphadelta.node.p2p.socket;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Times a link by its oldest unanswered ping. Whoever carries the link could otherwise delay votes
 * without bound, while it lets just enough through to avoid silence.
 *
 * <p>Each tick at which that ping is late adds to a score, and each other tick takes a little away.
 * A link is thus slow after 7 s of late pings, or sooner or later if they are late for more than a
 * ninth of the time. A prompt pong now and then does not redeem it.
 *
 * <p>It counts the ticks of {@link Silence}, and a ping's nonce is the tick at which it was sent.
 * Only the connection's actor writes, and any thread may read.
 */
public final class RoundTrip {
  private static final int TICKS_BETWEEN_PINGS = 2;

  /** A ping is late after a second. */
  private static final int LATE_TICKS = 2;

  /** No link is replaced for being slow before it is this old. */
  public static final int SLOW_TICKS = 16;

  public static final int MINUTE_TICKS = 120;

  private static final int LATE_WEIGHT = 8;
  private static final int SLOW_SCORE = (SLOW_TICKS - LATE_TICKS) * LATE_WEIGHT;

  /** A slow link has recovered after 10 s without a late ping. */
  private static final int RECOVERED_SCORE = SLOW_SCORE - 20;

  /** Each such amount of traffic excuses a tick, up to a minute: pings queue behind blocks. */
  private static final int BYTES_PER_TICK = 8 * 1024;

  /**
   * A search for another path pauses after this part of each minute, because handshakes cost CPU.
   */
  private static final int SEARCH_TICKS = 50;

  /** The value of {@link #bytes} at each ping of the last minute. */
  private final long[] bytesAtPing = new long[MINUTE_TICKS / TICKS_BETWEEN_PINGS];

  private volatile long ticks;
  private volatile long slowTicks;
  private volatile int score;
  private final AtomicInteger inheritedScore = new AtomicInteger();
  private long answered;
  private long bytes;
  private long bytesAtAnswered;

  /**
   * Counts a tick, and returns the ping to send if one is due. A silent link is not busy. A lost
   * link is not judged, so a single pause of the peer does not make it slow.
   */
  public Optional<PeerMessage.Ping> tick(Silence silence) {
    long now = ticks + 1;
    ticks = now;
    if (!silence.isProbablyDead()) {
      boolean late =
          oldestPingAgeTicks()
              >= LATE_TICKS + (silence.isSilentEnoughToReplace() ? 0 : trafficAllowanceTicks());
      int before = Math.max(score, inheritedScore.getAndSet(0));
      score = Math.clamp(before + (late ? LATE_WEIGHT : -1), 0, SLOW_SCORE);
      slowTicks = score == SLOW_SCORE || (isSlow() && score > RECOVERED_SCORE) ? slowTicks + 1 : 0;
    }
    if (now % TICKS_BETWEEN_PINGS != 0) {
      return Optional.empty();
    }
    bytesAtPing[pingSlotIndex(now)] = bytes;
    return Optional.of(new PeerMessage.Ping(now));
  }

  /**
   * Starts with the score of the previous link to the same node, so that a path cannot hide its
   * delays by reconnecting. Any thread may call this.
   */
  public void inheritSlownessScore(RoundTrip previous) {
    inheritedScore.set(Math.min(previous.score, RECOVERED_SCORE));
  }

  /** Counts bytes that were sent or received. */
  public void recordTraffic(int count) {
    bytes += count;
  }

  /** A pong also answers the earlier pings, which have then waited until now. */
  public void onPong(PeerMessage.Pong pong) {
    if (pong.nonce() > answered && pong.nonce() <= ticks) {
      answered = pong.nonce();
      bytesAtAnswered = bytesAtPing[pingSlotIndex(answered)];
    }
  }

  private int pingSlotIndex(long nonce) {
    return (int) (nonce / TICKS_BETWEEN_PINGS % bytesAtPing.length);
  }

  /** Returns the age of the oldest unanswered ping, which is negative if it is still to be sent. */
  private long oldestPingAgeTicks() {
    return ticks - answered - TICKS_BETWEEN_PINGS;
  }

  private long trafficAllowanceTicks() {
    return Math.min(MINUTE_TICKS, (bytes - bytesAtAnswered) / BYTES_PER_TICK);
  }

  /**
   * Returns whether a ping has been unanswered for this long. Traffic at most doubles the limit,
   * because a relay would exploit more. Only for the connection's actor.
   */
  public boolean isOverdue(long patienceTicks) {
    return oldestPingAgeTicks() >= patienceTicks + Math.min(patienceTicks, trafficAllowanceTicks());
  }

  public boolean isSlow() {
    return slowTicks > 0;
  }

  public boolean isPathSearchDue() {
    return isSlow() && slowTicks % MINUTE_TICKS < SEARCH_TICKS;
  }

  /** Returns the number of ticks for which the link has been timed. */
  public long ageTicks() {
    return ticks;
  }
}
