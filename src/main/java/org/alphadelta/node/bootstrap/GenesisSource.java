package org.alphadelta.node.bootstrap;

import org.alphadelta.core.Labeled;

/** How a node obtained its genesis. */
public enum GenesisSource implements Labeled {
  /** The operator imported the genesis, without attestations. */
  IMPORT,
  /** The genesis was read from the local cache and verified again. */
  CACHE,
  /**
   * The genesis was downloaded from peers, and the governors that the operator trusts have attested
   * it.
   */
  PEERS;

  @Override
  public String toString() {
    return label();
  }
}
