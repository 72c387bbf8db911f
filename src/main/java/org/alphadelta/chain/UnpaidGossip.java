package org.alphadelta.chain;

import java.time.Duration;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.ledger.pool.Share;
import org.alphadelta.runtime.BoundedMap;

/**
 * Paces the gossip for which nobody pays. A transfer in a block pays its fee, but one that expires
 * or loses to a rival was passed on for free. Each such transfer puts the share that delivered it
 * into debt. The transfers of a share in debt are still accepted and proposed, but are passed on
 * only with the limited offers of overdue transactions.
 */
final class UnpaidGossip {
  /** The number of unpaid transfers that a share may deliver in a burst. */
  static final int BURST = 500;

  static final Duration MAX_DEBT = Duration.ofSeconds(30);
  private static final long TRANSFER_NANOS = Duration.ofMillis(10).toNanos();
  private static final int MAX_SHARES = 1_024;

  private final BoundedMap<Share, TokenBucket> buckets = new BoundedMap<>(MAX_SHARES);

  void dropped(Share share, long nowNanos) {
    TokenBucket bucket =
        buckets.get(share).orElseGet(() -> new TokenBucket(BURST * TRANSFER_NANOS, nowNanos));
    bucket.charge(
        Math.min(TRANSFER_NANOS, MAX_DEBT.toNanos() - bucket.owedNanos(nowNanos)), nowNanos);
    buckets.put(share, bucket);
  }

  boolean isInDebt(Share share, long nowNanos) {
    return buckets.get(share).filter(bucket -> bucket.owedNanos(nowNanos) > 0).isPresent();
  }
}
