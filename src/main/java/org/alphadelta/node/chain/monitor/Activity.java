package org.alphadelta.node.chain.monitor;

import org.alphadelta.core.Labeled;

/**
 * The way in which a node currently takes part in a chain. {@code PairLifecycle} lists the
 * transitions.
 */
public enum Activity implements Labeled {
  /** Delta may not make its first block before Alpha has made its first few. */
  WAITING,
  /** The validator takes part in consensus on the next height. */
  VALIDATING,
  /** The validator is in the next committee, but the node has seen none of its recent votes. */
  NOT_SIGNING,
  /**
   * The validator is in the next committee, but signs nothing until the chain has passed the
   * watermark that its operator has raised.
   */
  BELOW_WATERMARK,
  /** The validator is in the next committee, but never signs on this chain again. */
  BARRED,
  /** The node keeps up with the chain, and is not in the next committee. */
  FOLLOWING,
  /** The node is catching up with the chain. */
  SYNCING,
  /** The node waits for a block that is overdue. */
  STALLED,
  /**
   * An upgrade has removed this validator from Alpha. It still votes on Delta until the last Delta
   * block of the pre-upgrade committee is final.
   */
  CLOSING,
  /** The node has left this chain through an upgrade, or the chain produces no more blocks. */
  STOPPED,
  /**
   * The node has left both Alpha and Delta through an upgrade. It only serves their stored blocks
   * to peers.
   */
  ARCHIVED;

  /** Returns {@code STALLED} or {@code SYNCING} if a running chain is so, and otherwise this. */
  public Activity orStalledOrSyncing(boolean stalled, boolean behind) {
    if (this != VALIDATING && this != FOLLOWING && this != CLOSING) {
      return this;
    }
    if (stalled) {
      return STALLED;
    }
    return behind ? SYNCING : this;
  }

  /** Returns {@code NOT_SIGNING} for a validator that should sign and is silent. */
  public Activity orNotSigning(boolean isSilent) {
    return this == VALIDATING && isSilent ? NOT_SIGNING : this;
  }

  @Override
  public String toString() {
    return label();
  }
}
