package org.alphadelta.ledger;

import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;

/**
 * Start of a chain: its genesis header, its parameters, its first committee (C, until a split) and
 * its state at height 0. The constructor checks that these belong together.
 */
public record ChainOrigin(
    GenesisHeader genesis, ChainParameters parameters, Committee founders, ChainState state) {
  public ChainOrigin {
    if (!genesis.committee().equals(founders.hash()) || !genesis.stateRoot().equals(state.root())) {
      throw new IllegalArgumentException(
          "expected committee "
              + genesis.committee()
              + " and state "
              + genesis.stateRoot()
              + ", found "
              + founders.hash()
              + " and "
              + state.root());
    }
  }

  /** The same origin, whose state a store now keeps. */
  public ChainOrigin in(ChainState stored) {
    return new ChainOrigin(genesis, parameters, founders, stored);
  }

  public ChainId chain() {
    return genesis.chain();
  }
}
