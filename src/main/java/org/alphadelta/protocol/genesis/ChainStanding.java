package org.alphadelta.protocol.genesis;

import java.util.OptionalLong;
import java.util.function.Function;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.ChainKind;

/**
 * Whether a chain that a node runs still counts. It counts until its split, which is Alpha's
 * activation block or Delta's closing block.
 *
 * <p>A node that lacks blocks may know of the split only from an upgrade certificate. So a standing
 * other than {@link #CURRENT} does not prove that the node has all the blocks that count.
 */
public enum ChainStanding implements Labeled {
  /** As far as the node knows, the chain's next block counts. */
  CURRENT,
  /** The chain has split, and the node is on its way to the target chains. */
  UPGRADING,
  /** The chain has split, and the operator chose to stay: by a No, an Abstain or the setting. */
  STAYING,
  /**
   * The chain has split, and the node remains on it although its operator never chose that. A node
   * with blocks after the split has this standing until it runs the target chains.
   */
  LEFT;

  /** Where a node's newest block of a chain is. */
  public enum Position {
    BEFORE_SPLIT,
    AT_SPLIT,
    AFTER_SPLIT;

    /** {@code split} is empty unless the node has that block. */
    public static Position of(long height, OptionalLong split) {
      if (split.isEmpty()) {
        return BEFORE_SPLIT;
      }
      return height > split.getAsLong() ? AFTER_SPLIT : AT_SPLIT;
    }
  }

  /**
   * Returns the standing of one chain of a pair.
   *
   * @param ofPair the node's part in the pair's upgrade; {@code CURRENT} if it knows of none
   */
  public static ChainStanding of(
      ChainKind kind, Function<ChainKind, Position> positions, ChainStanding ofPair) {
    return switch (positions.apply(kind)) {
      // A certificate does not show whether Delta has closed. A node that moves on will soon see.
      case BEFORE_SPLIT ->
          kind == ChainKind.DELTA
                  && (ofPair == UPGRADING
                      || positions.apply(ChainKind.ALPHA) != Position.BEFORE_SPLIT)
              ? CURRENT
              : ofPair;
      // After a start, Delta may show its split before Alpha has shown the upgrade.
      case AT_SPLIT -> ofPair == CURRENT ? LEFT : ofPair;
      case AFTER_SPLIT -> ofPair == STAYING ? STAYING : LEFT;
    };
  }

  @Override
  public String toString() {
    return label();
  }
}
