package org.alphadelta.node.chain;

import java.time.Duration;
import java.time.InstantSource;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.runtime.ServingLimit;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.storage.chain.records.Retention;

/**
 * The operator's settings and the shared services for running chains.
 *
 * @param mempoolLifetime how long a transaction may wait for a block
 * @param clock supplies block timestamps
 * @param monotonic measures intervals
 * @param heights records the heights that other validators announce
 * @param hasSiblings whether other machines run this validator at the same time
 */
public record ChainSettings(
    Timeouts timeouts,
    int mempoolMaxTransactions,
    Duration mempoolLifetime,
    Retention retention,
    PublicKey nodeKey,
    InstantSource clock,
    MonotonicClock monotonic,
    MemberHeights heights,
    ServingLimit serving,
    boolean hasSiblings) {
  /** How often an actor looks for the answer, or the return, of a remote signer. */
  public static final Duration SIGNER_POLL = Duration.ofMillis(25);

  /**
   * The minimum interval between empty Delta blocks. Empty Delta blocks are made less often than
   * Alpha blocks may be, because they take just as much work and nothing waits for them.
   */
  public static final Duration MIN_DELTA_EMPTY_BLOCK_INTERVAL = Duration.ofSeconds(1);

  /** Returns how long a proposer waits for a transaction before it builds an empty block. */
  public static Duration emptyBlockInterval(ChainKind kind, ChainParameters parameters) {
    Duration interval = Duration.ofMillis(parameters.blockIntervalMillis());
    return switch (kind) {
      case ALPHA -> interval;
      case DELTA ->
          interval.compareTo(MIN_DELTA_EMPTY_BLOCK_INTERVAL) < 0
              ? MIN_DELTA_EMPTY_BLOCK_INTERVAL
              : interval;
    };
  }

  /** Returns the consensus timeouts, which allow for the chain's block intervals. */
  public Timeouts timeouts(ChainKind kind, ChainParameters parameters) {
    return timeouts(timeouts, kind, parameters);
  }

  /** Adds a chain's block intervals to the configured timeouts. */
  public static Timeouts timeouts(Timeouts configured, ChainKind kind, ChainParameters parameters) {
    return configured.withBlockInterval(
        minBlockIntervalMillis(kind, parameters), emptyBlockInterval(kind, parameters).toMillis());
  }

  /**
   * Returns the minimum time between blocks. Delta has none, because no period counts its blocks.
   */
  public static long minBlockIntervalMillis(ChainKind kind, ChainParameters parameters) {
    return switch (kind) {
      case ALPHA -> parameters.minBlockIntervalMillis();
      case DELTA -> 0;
    };
  }
}
