package org.alphadelta.actor.genesis;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisParameters;

/**
 * The accounts that a parameter file names by their Merkle root. Two files can name the same root
 * with different networks or counts, and then at most one of them is right.
 */
record NamedAccounts(NetworkId network, AccountsRoot accounts) {
  /** Returns the accounts that these parameters name, or empty if they list their accounts. */
  static Optional<NamedAccounts> in(GenesisParameters parameters) {
    return parameters.stored().map(root -> new NamedAccounts(parameters.network(), root));
  }

  Hash root() {
    return accounts.root();
  }

  long count() {
    return accounts.count();
  }
}
