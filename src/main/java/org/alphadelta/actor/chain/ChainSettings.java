package org.alphadelta.actor.chain;

import java.time.Duration;
import java.time.InstantSource;
import org.alphadelta.consensus.round.Timeouts;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.chain.Retention;

/**
 * The operator's settings for agreement on this machine, the clocks of block times and of
 * intervals, who hears where the other validators are, and the blocks of the validator's other
 * machines.
 */
public record ChainSettings(
    Timeouts timeouts,
    int mempoolMaxTransactions,
    Retention retention,
    PublicKey nodeKey,
    InstantSource clock,
    MonotonicClock monotonic,
    MemberHeights heights,
    SharedBlocks shared) {
  /**
   * Delta makes no more empty blocks than one in this time: each costs as much as a block of Alpha,
   * and nobody waits for it.
   */
  static final Duration LEAST_REST_OF_DELTA = Duration.ofSeconds(1);

  /** How long a proposer waits for a transaction before it builds an empty block. */
  static Duration rest(ChainKind kind, ChainParameters parameters) {
    Duration interval = Duration.ofMillis(parameters.blockIntervalMillis());
    return switch (kind) {
      case ALPHA -> interval;
      case DELTA -> interval.compareTo(LEAST_REST_OF_DELTA) < 0 ? LEAST_REST_OF_DELTA : interval;
    };
  }

  /** The other validators' propose timeout is longer by the time for which a proposer may wait. */
  Timeouts timeouts(ChainKind kind, ChainParameters parameters) {
    return new Timeouts(
        timeouts.proposeMillis() + rest(kind, parameters).toMillis(),
        timeouts.prevoteMillis(),
        timeouts.precommitMillis(),
        timeouts.repairMillis(),
        timeouts.growthMillis());
  }
}
