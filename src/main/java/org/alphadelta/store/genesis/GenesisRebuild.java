package org.alphadelta.store.genesis;

import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Builds the Alpha and Delta genesis blocks that an upgrade proposal would create, from the
 * parameter files in this home. The caller compares their hashes with those in the proposal.
 */
public final class GenesisRebuild {
  private final ParameterStore store;
  private final StateFiles state;

  public GenesisRebuild(Disk disk, HomeLayout home) {
    this.store = new ParameterStore(disk, home);
    this.state = new StateFiles(disk, home.state());
  }

  /**
   * Builds the genesis pair. Returns empty if a parameter file or its accounts are missing or
   * malformed, or if the two files do not form a valid pair.
   */
  public Optional<GenesisPair> rebuild(Hash source, ProposalTerms terms) {
    Optional<GenesisParameters> alpha = parameters(terms.alphaParams());
    Optional<GenesisParameters> delta = parameters(terms.deltaParams());
    if (alpha.isEmpty() || delta.isEmpty() || alpha.get().kind() == delta.get().kind()) {
      return Optional.empty();
    }
    try {
      return Optional.of(GenesisGenerator.pair(alpha.get(), delta.get(), Optional.of(source)))
          .filter(pair -> GenesisGenerator.check(pair).isEmpty());
    } catch (IllegalArgumentException wrongKind) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether this home has everything needed to build the genesis of an upgrade proposal:
   * the Alpha and Delta parameter files, and the account lists that they refer to.
   */
  public boolean hasFiles(ProposalTerms terms) {
    return parameters(terms.alphaParams()).isPresent()
        && parameters(terms.deltaParams()).isPresent();
  }

  private Optional<GenesisParameters> parameters(Cid cid) {
    return store.read(cid) instanceof ParameterStore.Found found
        ? GenesisParameters.CODEC
            .decode(found.content())
            .toOptional()
            .filter(one -> one.stored().filter(named -> !state.has(one.network(), named)).isEmpty())
        : Optional.empty();
  }
}
