package org.alphadelta.protocol.genesis;

import org.alphadelta.core.Labeled;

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
  /** The chain has split, and the node remains on it although its operator never chose that. */
  LEFT;

  @Override
  public String toString() {
    return label();
  }
}
