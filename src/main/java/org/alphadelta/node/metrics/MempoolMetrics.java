package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.pool.DropReasons;

/** Records the mempools' size, and the transactions that they reject or drop. */
public final class MempoolMetrics {
  /** Where a transaction came from. */
  public enum Origin implements Labeled {
    /** The public or the admin port, or this validator itself. */
    CLIENT,
    PEER
  }

  private final Gauge size;
  private final Gauge capacity;
  private final Counter rejected;
  private final Counter dropped;

  MempoolMetrics(Instruments create) {
    size =
        create.gauge(
            "adn_mempool_transactions", "Number of transactions that wait for a block", "chain");
    capacity =
        create.gauge(
            "adn_mempool_max_transactions",
            "Number of transfers that peers share in the mempool. Clients and reserves add to it",
            "chain");
    rejected =
        create.counter(
            "adn_transactions_rejected_total",
            "Number of transactions from clients or peers that the mempool did not admit, by error code",
            "chain",
            "origin",
            "reason");
    dropped =
        create.counter(
            "adn_transactions_dropped_total",
            "Number of admitted transactions that left the mempool without a block, by error code",
            "chain",
            "reason");
    for (ChainKind kind : ChainKind.values()) {
      size.initLabelValues(kind.label());
      rejected.initLabelValues(kind.label(), Origin.CLIENT.label(), LedgerRejections.MEMPOOL_FULL);
      dropped.initLabelValues(kind.label(), DropReasons.EXPIRED.code());
    }
  }

  /** Records that a mempool has opened, and returns the gauge for its number of transactions. */
  public GaugeShare registerMempool(ChainKind kind, int maxTransactions) {
    capacity.labelValues(kind.label()).set(maxTransactions);
    return new GaugeShare(size.labelValues(kind.label()));
  }

  /** Counts a rejection. {@code code} must be a constant, such as that of a {@link Rejection}. */
  public void recordRejected(ChainKind kind, Origin origin, String code) {
    rejected.labelValues(kind.label(), origin.label(), code).inc();
  }

  /** Counts a client's transaction that cannot be decoded, and so names no chain. */
  public void recordMalformed() {
    rejected.labelValues("none", Origin.CLIENT.label(), "malformed").inc();
  }

  public void recordDropped(ChainKind kind, Rejection reason) {
    dropped.labelValues(kind.label(), reason.code()).inc();
  }
}
