package org.alphadelta.journal;

import org.alphadelta.core.chain.GenesisPairId;

/** An event after which the node runs a new chain pair instead of the one that it joined. */
public interface PairStarted {
  GenesisPairId target();
}
