package org.alphadelta.chain;

import java.util.OptionalLong;

/**
 * Decides whether a proposal is sent compact. That saves bytes, but may cost a round trip. A small
 * committee therefore gets whole blocks for as long as it decides them quickly. Times are
 * milliseconds on a monotonic clock.
 */
final class CompactPolicy {
  /** Below this total for all receivers, a block is always sent whole. */
  static final int MIN_BYTES = 16 * 1024;

  static final int MAX_SMALL_COMMITTEE = 4;

  /** A whole block is slow if its height ends this long after it was sent. */
  static final long SLOW_MILLIS = 500;

  /** The time from a slow whole block to the next try. It doubles while the tries are slow. */
  static final long FIRST_PAUSE_MILLIS = 20_000;

  private static final long MAX_PAUSE_MILLIS = 3_600_000;

  private OptionalLong wholeSentAt = OptionalLong.empty();
  private long compactUntil = Long.MIN_VALUE;
  private long pauseMillis = FIRST_PAUSE_MILLIS;

  /** Returns whether to abbreviate a block that is sent now, given the bytes that this saves. */
  boolean compacts(long savedBytes, int members, long now) {
    if (savedBytes * (members - 1) < MIN_BYTES) {
      return false;
    }
    settle(now); // an earlier round's block may have failed
    if (members > MAX_SMALL_COMMITTEE || now < compactUntil) {
      return true;
    }
    wholeSentAt = OptionalLong.of(now);
    return false;
  }

  /** Ends the wait for the last whole block, if there is one. */
  void settle(long now) {
    if (wholeSentAt.isEmpty()) {
      return;
    }
    if (now - wholeSentAt.getAsLong() >= SLOW_MILLIS) {
      compactUntil = now + pauseMillis;
      pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    } else {
      pauseMillis = FIRST_PAUSE_MILLIS;
    }
    wholeSentAt = OptionalLong.empty();
  }
}
