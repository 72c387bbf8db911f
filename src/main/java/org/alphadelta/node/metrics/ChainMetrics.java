package org.alphadelta.node.metrics;

import io.prometheus.metrics.core.datapoints.CounterDataPoint;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.snapshots.Unit;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;

/**
 * Records blocks, rounds and signatures. The label {@code chain} is only "alpha" or "delta", so a
 * series continues after an upgrade.
 */
public final class ChainMetrics {
  private static final double[] SECONDS = {
    0.05, 0.1, 0.25, 0.5, 0.75, 1, 1.25, 1.5, 2, 3, 5, 10, 30, 60
  };

  /** The counts of the heights at which one validator has voted and has not voted. */
  record Signatures(CounterDataPoint made, CounterDataPoint missed) {}

  /** How the rebuilding of a compact block has ended. */
  public enum Rebuild implements Labeled {
    MEMPOOL,
    FETCHED,
    FAILED
  }

  private final Counter rebuilds;
  private final Histogram interval;
  private final Histogram rounds;
  private final Histogram roundTime;
  private final Counter transactions;
  private final Counter made;
  private final Counter missed;
  private final Gauge lag;
  private final RecentVotes recentVotes = new RecentVotes();

  ChainMetrics(Instruments create) {
    interval =
        create.histogram(
            "adn_block_interval_seconds",
            "Time between the timestamps of consecutive blocks",
            "chain",
            SECONDS);
    rounds =
        create.histogram(
            "adn_block_rounds",
            "Number of consensus rounds that a block needed",
            "chain",
            1,
            2,
            3,
            5,
            10);
    roundTime =
        create.histogram(
            "adn_round_duration_seconds",
            "Duration of a consensus round on this validator, including the proposer's wait for transactions",
            "chain",
            SECONDS);
    transactions =
        create.counter(
            "adn_transactions_executed_total",
            "Number of transactions in executed blocks",
            "chain");
    made =
        create.counter(
            "adn_signatures_made_total",
            "Number of heights at which a validator signed a vote, even a late one, as seen by this validator",
            "chain",
            "validator");
    missed =
        create.counter(
            "adn_signatures_missed_total",
            "Number of heights at which a committee member signed no vote, as seen by this validator",
            "chain",
            "validator");
    rebuilds =
        create.counter(
            "adn_compact_blocks_total",
            "Number of compact blocks that were rebuilt from the mempool, needed fetched transactions, or failed",
            "chain",
            "result");
    lag =
        create.gauge(
            "adn_sync_lag_blocks",
            "Number of blocks by which this node is behind the median of its trusted peers",
            "chain");
    for (ChainKind kind : ChainKind.values()) {
      interval.initLabelValues(kind.label());
      rounds.initLabelValues(kind.label());
      roundTime.initLabelValues(kind.label());
      transactions.initLabelValues(kind.label());
      lag.initLabelValues(kind.label());
      for (Rebuild result : Rebuild.values()) {
        rebuilds.initLabelValues(kind.label(), result.label());
      }
    }
  }

  /** Records an executed block that was decided in {@code round}, counted from 0. */
  public void recordBlock(ChainKind kind, int round, int transactionCount) {
    rounds.labelValues(kind.label()).observe(round + 1.0);
    transactions.labelValues(kind.label()).inc(transactionCount);
  }

  public void recordCompactBlockRebuild(ChainKind kind, Rebuild result) {
    rebuilds.labelValues(kind.label(), result.label()).inc();
  }

  public void recordBlockInterval(ChainKind kind, long millis) {
    interval.labelValues(kind.label()).observe(Unit.millisToSeconds(millis));
  }

  void recordRound(ChainKind kind, long nanos) {
    roundTime.labelValues(kind.label()).observe(Unit.nanosToSeconds(nanos));
  }

  /** Returns a validator's counters. Call it only for committee members, because it adds series. */
  Signatures signatureCounters(ChainId chain, ValidatorId validator) {
    String[] labels = labels(chain, validator);
    return new Signatures(made.labelValues(labels), missed.labelValues(labels));
  }

  /** Removes the series of a validator that has left the committee. */
  void removeSeries(ChainId chain, ValidatorId validator) {
    made.remove(labels(chain, validator));
    missed.remove(labels(chain, validator));
  }

  private static String[] labels(ChainId chain, ValidatorId validator) {
    return new String[] {
      chain.kind().label(), new Address(chain.network(), validator.firstKey()).toString()
    };
  }

  public RecentVotes recentVotes() {
    return recentVotes;
  }

  /** Returns the gauge for the number of blocks that one chain lacks. */
  public GaugeShare syncLag(ChainKind kind) {
    return new GaugeShare(lag.labelValues(kind.label()));
  }
}
