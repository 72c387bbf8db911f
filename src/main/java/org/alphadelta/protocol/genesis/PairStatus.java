package org.alphadelta.protocol.genesis;

import java.util.Optional;
import org.alphadelta.core.chain.GenesisPairId;

/** What a chain pair is to a node. A pair goes through these in order, and may skip any. */
public enum PairStatus {
  /** The node has not moved to these chains, and signs nothing there. */
  AWAITED,
  /** The node runs these chains. Their faults stop it, and their troubles are its conditions. */
  CURRENT,
  /**
   * The node has moved on to later chains. It takes and signs no block above the splits of these,
   * and nothing that their validators do concerns it.
   */
  LEFT;

  /**
   * Returns the status of a pair.
   *
   * @param current the verified pair to which the node has moved last, which {@code chains/current}
   *     records; empty before its first genesis
   */
  public static PairStatus of(GenesisPairId pair, Optional<GenesisPairId> current) {
    if (current.equals(Optional.of(pair))) {
      return CURRENT;
    }
    return current.filter(now -> now.isLaterThan(pair)).isPresent() ? LEFT : AWAITED;
  }
}
