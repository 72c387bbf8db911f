package org.alphadelta.storage.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;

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

  /** The result of {@link #rebuild}. */
  public sealed interface Result {
    default Optional<GenesisPair> pair() {
      return this instanceof Built(GenesisPair built) ? Optional.of(built) : Optional.empty();
    }
  }

  public record Built(GenesisPair built) implements Result {}

  /** A parameter file or its accounts are missing. */
  public record Incomplete() implements Result {}

  /** The files can never yield a genesis. {@code why} is a sentence without its full stop. */
  public record Unusable(String why) implements Result {}

  /** Builds the genesis pair that succeeds the Alpha chain with genesis hash {@code source}. */
  public Result rebuild(Hash source, ProposalTerms terms) {
    List<GenesisParameters> both = new ArrayList<>();
    for (ChainKind kind : ChainKind.values()) {
      Cid cid = kind == ChainKind.ALPHA ? terms.alphaParams() : terms.deltaParams();
      if (!(store.read(cid) instanceof ParameterStore.Found found)) {
        return new Incomplete();
      }
      Optional<GenesisParameters> parameters =
          GenesisParameters.CODEC
              .decode(found.content())
              .toOptional()
              .filter(one -> one.kind() == kind);
      if (parameters.isEmpty()) {
        return new Unusable("The file " + cid + " does not hold genesis parameters of " + kind);
      }
      both.add(parameters.get());
    }
    if (!both.stream().allMatch(this::hasAccounts)) {
      return new Incomplete();
    }
    try {
      GenesisPair pair =
          GenesisGenerator.generatePair(both.getFirst(), both.getLast(), Optional.of(source));
      return GenesisGenerator.check(pair)
          .<Result>map(why -> new Unusable("Its parameters are invalid: " + why.message()))
          .orElseGet(() -> new Built(pair));
    } catch (IllegalArgumentException impossible) {
      return new Unusable("Its parameters are invalid: " + impossible.getMessage());
    }
  }

  private boolean hasAccounts(GenesisParameters parameters) {
    return parameters.stored().map(state::hasValidatedAccounts).orElse(true);
  }
}
