package org.alphadelta.actor.chain;

import org.alphadelta.core.Labeled;

/**
 * The way in which a node currently takes part in a chain. {@link PairLifecycle} lists the
 * transitions.
 */
public enum Activity implements Labeled {
  /** The validator takes part in consensus on the next height. */
  AGREEING,
  /** The node only follows the chain, because it is not in the next committee. */
  SYNCING,
  /**
   * The validator has left Alpha and still votes on Delta until the source committee's last Delta
   * block is final.
   */
  CLOSING,
  /** The validator has left this chain, or the chain produces no more blocks. */
  STOPPED,
  /** The validator has left both chains, and the node only serves their blocks. */
  ARCHIVED;

  @Override
  public String toString() {
    return label();
  }
}
