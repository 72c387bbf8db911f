package org.alphadelta.ledger;

import static com.google.common.base.Strings.lenientFormat;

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
          lenientFormat(
              "the genesis header does not match its content: expected committee %s and state %s,"
                  + " found %s and %s",
              genesis.committee(), genesis.stateRoot(), founders.hash(), state.root()));
    }
  }

  /**
   * Returns a copy with the genesis state replaced by {@code stored}, which has the same content
   * but reads it from the block store on demand.
   */
  public ChainOrigin in(ChainState stored) {
    return new ChainOrigin(genesis, parameters, founders, stored);
  }

  public ChainId chain() {
    return genesis.chain();
  }
}
