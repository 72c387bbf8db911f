package org.alphadelta.protocol.ledger;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * The starting point of a chain: its genesis header, parameters, first committee and state at
 * height 0. The constructor checks the committee and the state against the header.
 *
 * <p>If the genesis {@linkplain GenesisHeader#inheritsAccounts inherits}, the state at height 0 has
 * the predecessor's accounts and nothing else. The header cannot vouch for those accounts, so
 * whoever creates the origin must have verified their root.
 *
 * @param chain the id of the chain. It follows from the header, and is kept because that takes a
 *     hash.
 */
public record ChainOrigin(
    GenesisHeader genesis,
    ChainParameters parameters,
    Committee founders,
    ChainState state,
    ChainId chain) {
  public ChainOrigin(
      GenesisHeader genesis, ChainParameters parameters, Committee founders, ChainState state) {
    this(genesis, parameters, founders, state, genesis.chain());
  }

  public ChainOrigin {
    checkArgument(chain.equals(genesis.chain()), "the genesis is not that of %s", chain);
    Hash expected =
        genesis.inheritsAccounts()
            ? ChainState.root(genesis.kind(), state.accountsRoot())
            : genesis.stateRoot();
    if (!genesis.committee().equals(founders.hash()) || !expected.equals(state.root())) {
      throw new IllegalArgumentException(
          lenientFormat(
              "the genesis header does not match its content: expected committee %s and state %s,"
                  + " found %s and %s",
              genesis.committee(), expected, founders.hash(), state.root()));
    }
  }

  /**
   * Returns a copy with the genesis state replaced by {@code stored}, which has the same content
   * but reads it from the block store on demand.
   */
  public ChainOrigin withStoredState(ChainState stored) {
    return new ChainOrigin(genesis, parameters, founders, stored);
  }

  /**
   * Returns the root of the accounts tree that the chain inherited, which block 1 must name. It is
   * empty if the chain inherits nothing, and on a node that began from a later snapshot and so
   * never had the state at height 0.
   */
  public Optional<Hash> inheritedRoot() {
    return Optional.of(state.accountsRoot())
        .filter(root -> genesis.inheritsAccounts() && !root.equals(GenesisHeader.INHERITED));
  }
}
