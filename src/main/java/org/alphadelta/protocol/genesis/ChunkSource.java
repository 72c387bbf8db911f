package org.alphadelta.protocol.genesis;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Tracks one peer's pending chunk requests and its speed. Time is measured in ticks, which are
 * calls of {@link ChunkRequests#tickTimeoutsAndAssignChunks}.
 */
final class ChunkSource<K> {
  /** The maximum number of pending chunk requests to a peer that has already delivered a chunk. */
  private static final int PIPELINE = 4;

  /**
   * A peer's request timeout doubles each time it expires. This is the maximum number of doublings.
   */
  private static final int MAX_DOUBLINGS = 5;

  /**
   * A peer that delivers a chunk within this many timer ticks counts as fast, even if other peers
   * are much faster.
   */
  private static final long ALWAYS_FAST_TICKS = 5;

  private static final int SLOWER_THAN_BEST = 4;
  private static final long UNKNOWN = Long.MAX_VALUE;

  /**
   * The chunks that this peer was asked for and has not delivered. They stay here after a timeout,
   * so that a late chunk is still accepted.
   */
  private final Set<K> asked = new LinkedHashSet<>();

  private long since;
  private long restsUntil;
  private int timeouts;
  private boolean late;
  private long pace = UNKNOWN;

  void recordRequest(K piece, long now) {
    if (late || asked.isEmpty()) {
      since = now;
    }
    late = false;
    asked.add(piece);
  }

  boolean hasUnansweredRequest(K piece) {
    return asked.contains(piece);
  }

  /** Returns whether a request for this chunk is pending and has not timed out. */
  boolean isFetching(K piece) {
    return !late && asked.contains(piece);
  }

  int countPending() {
    return late ? 0 : asked.size();
  }

  /**
   * Checks whether this peer's pending chunk requests have just timed out, and records the timeout
   * if so. Returns true only once per timeout, however many requests are pending.
   */
  boolean markTimedOutIfDue(long now) {
    long patience = (long) ChunkRequests.PATIENCE_TICKS << Math.min(timeouts, MAX_DOUBLINGS);
    if (late || asked.isEmpty() || now - since < patience) {
      return false;
    }
    late = true;
    timeouts++;
    return true;
  }

  void recordDelivery(K piece, long now) {
    asked.remove(piece);
    pace = now - since;
    since = now;
    late = false;
    timeouts = 0;
  }

  /** Records that the peer does not have the chunk yet, and pauses requests to that peer. */
  void onChunkUnavailable(K piece, long now) {
    asked.remove(piece);
    timeouts++;
    restsUntil = now + ChunkRequests.PATIENCE_TICKS;
  }

  /**
   * Returns how many timer ticks this peer took to deliver its last chunk. Returns {@link
   * Long#MAX_VALUE} if it has delivered none, or if a request has failed since.
   */
  long deliveryTicks() {
    return timeouts == 0 ? pace : UNKNOWN;
  }

  boolean isFast(long best) {
    return deliveryTicks() != UNKNOWN
        && pace <= Math.max(ALWAYS_FAST_TICKS, SLOWER_THAN_BEST * best);
  }

  boolean hasRoom() {
    return countPending() < PIPELINE;
  }

  /**
   * Returns whether the peer is free for a chunk request: it has no pending requests, and any pause
   * after it reported a missing chunk is over.
   */
  boolean isIdle(long now) {
    return countPending() == 0 && now >= restsUntil;
  }

  int timeouts() {
    return timeouts;
  }
}
