package org.alphadelta.node.chain.mempool;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.ledger.pool.Share;

/**
 * Keeps account of the transfers for which nobody pays. A transfer in a block pays its fee, but one
 * that expires, loses to a rival or is evicted while stuck was held and passed on for free. Each
 * such transfer puts the share that delivered it into debt, and costs its sender its
 * <em>credit</em>.
 *
 * <p>The transfers of a share in debt are still accepted and proposed. Those without credit give
 * way like stuck ones, and a peer's are passed on only with the limited offers of overdue
 * transactions. The others are not affected, because an honest relay runs into debt for what its
 * clients send.
 */
final class UnpaidGossip {
  /** The number of unpaid transfers that a share may deliver in a burst. */
  static final int BURST = 500;

  static final Duration MAX_DEBT = Duration.ofSeconds(30);

  /** Only this many pending transfers of a sender have credit. */
  static final int CREDIT = 100;

  /** A sender has no credit for this long after an unpaid transfer. */
  static final Duration DEFAULT_LASTS = Duration.ofMinutes(30);

  /**
   * While this many senders are without credit, all are. Forgetting one would let an attacker use
   * its accounts in turn.
   */
  static final int MAX_DEFAULTERS = 10_000;

  private static final long TRANSFER_NANOS = Duration.ofMillis(10).toNanos();
  private static final int MAX_SHARES = 1_024;

  private final BoundedMap<Share, TokenBucket> buckets = new BoundedMap<>(MAX_SHARES);

  /** The time of each sender's last unpaid transfer, oldest first. */
  private final SequencedMap<PublicKey, Long> defaulters = new LinkedHashMap<>();

  private long lastDebtEndsNanos = Long.MIN_VALUE;

  void chargeUnpaidTransfer(Share share, PublicKey sender, long nowNanos) {
    defaulters.putLast(sender, nowNanos);
    if (defaulters.size() > MAX_DEFAULTERS) {
      defaulters.pollFirstEntry();
    }
    TokenBucket bucket =
        buckets.get(share).orElseGet(() -> new TokenBucket(BURST * TRANSFER_NANOS, nowNanos));
    bucket.charge(
        Math.min(TRANSFER_NANOS, MAX_DEBT.toNanos() - bucket.requiredWaitNanos(nowNanos)),
        nowNanos);
    buckets.put(share, bucket);
    long end = nowNanos + bucket.requiredWaitNanos(nowNanos);
    if (end > nowNanos) {
      lastDebtEndsNanos = Math.max(lastDebtEndsNanos, end);
    }
  }

  /** Returns whether a transfer behind this many pending ones has credit. */
  boolean isSenderExpectedToPay(PublicKey sender, long predecessors, long nowNanos) {
    Long last = defaulters.get(sender);
    if (last == null && defaulters.size() == MAX_DEFAULTERS) {
      last = defaulters.firstEntry().getValue();
    }
    return predecessors < CREDIT && (last == null || nowNanos - last >= DEFAULT_LASTS.toNanos());
  }

  /** Returns whether any share is in debt. */
  boolean hasDebts(long nowNanos) {
    return nowNanos < lastDebtEndsNanos;
  }

  boolean isInDebt(Share share, long nowNanos) {
    return buckets.get(share).filter(bucket -> bucket.requiredWaitNanos(nowNanos) > 0).isPresent();
  }
}
