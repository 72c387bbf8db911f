package org.alphadelta.ledger;

import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;

/**
 * The starting point of a chain: its genesis header, parameters, first committee and state at
 * height 0. The constructor checks the committee and the state against the header.
 */
public record ChainOrigin(
    GenesisHeader genesis, ChainParameters parameters, Committee founders, ChainState state) {
  public ChainOrigin {
    if (!genesis.committee().equals(founders.hash()) || !genesis.stateRoot().equals(state.root())) {
      throw new IllegalArgumentException(
          "the genesis header does not match its content: expected committee "
              + genesis.committee()
              + " and state "
              + genesis.stateRoot()
              + ", found "
              + founders.hash()
              + " and "
              + state.root());
    }
  }

  /** Returns the same origin with its state backed by the store. */
  public ChainOrigin in(ChainState stored) {
    return new ChainOrigin(genesis, parameters, founders, stored);
  }

  public ChainId chain() {
    return genesis.chain();
  }
}
