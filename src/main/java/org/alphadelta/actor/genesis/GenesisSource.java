package org.alphadelta.actor.genesis;

import org.alphadelta.core.Labeled;

/** The source from which a node obtained its genesis. */
public enum GenesisSource implements Labeled {
  /** The operator imported the genesis, without attestations. */
  IMPORT,
  /** The genesis was read from the local cache and verified again. */
  CACHE,
  /** The genesis was downloaded from peers and is attested by the pinned governors. */
  PEERS;

  @Override
  public String toString() {
    return label();
  }
}
