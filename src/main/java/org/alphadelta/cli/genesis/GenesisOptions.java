package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import picocli.CommandLine.Mixin;

/** A picocli mixin for the members, accounts and parameters of a new genesis. */
public final class GenesisOptions {
  @Mixin private final MemberOptions members = new MemberOptions();

  @Mixin private final AccountOptions accounts = new AccountOptions();

  @Mixin
  private final ChainParameterOptions.ForGenesis chain = new ChainParameterOptions.ForGenesis();

  /** Creates the folder into which the accounts of {@code --accounts} are sorted. */
  public interface ScratchSource {
    ScratchFolder create() throws IOException;
  }

  /**
   * A genesis that has been checked, but not written.
   *
   * @param pair empty if it needs a predecessor that is not known yet
   * @param scratch holds the separately stored accounts, if there are any, until this is closed
   */
  public record NewGenesis(
      GenesisParameters alpha,
      GenesisParameters delta,
      Optional<GenesisPair> pair,
      Optional<ScratchFolder> scratch)
      implements AutoCloseable {
    @Override
    public void close() throws IOException {
      if (scratch.isPresent()) {
        scratch.get().close();
      }
    }
  }

  boolean hasAccountsChoice() {
    return accounts.hasExplicitChoice();
  }

  /** Builds the genesis for a place. Fails with exit code 2 for an impossible option. */
  public NewGenesis build(
      Lineage place, ScratchSource folders, ProgressDisplay progress, Consumer<String> notes)
      throws IOException {
    requireAccountsChoice(place);
    Committee committee = members.buildCommittee(place.network(), place.source());
    Optional<Path> file = accounts.file();
    if (file.isEmpty()) {
      return build(place, committee, Optional.empty(), Optional.empty());
    }
    ScratchFolder scratch = folders.create();
    try {
      AccountsRoot stored =
          new AccountsFile(
                  accounts.networkOfAddresses(place.network()),
                  file.get(),
                  accounts.parseListedAccounts(place.network()))
              .writeChunks(scratch, progress, notes);
      return build(place, committee, Optional.of(stored), Optional.of(scratch));
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      scratch.close();
      throw failure;
    } finally {
      progress.erase();
    }
  }

  private NewGenesis build(
      Lineage place,
      Committee committee,
      Optional<AccountsRoot> stored,
      Optional<ScratchFolder> scratch) {
    GenesisParameters alpha = buildParameters(place, ChainKind.ALPHA, committee, stored);
    GenesisParameters delta = buildParameters(place, ChainKind.DELTA, committee, stored);
    return new NewGenesis(
        alpha, delta, validateAndGenerateIfComplete(alpha, delta, place.predecessor()), scratch);
  }

  private void requireAccountsChoice(Lineage place) {
    if (!accounts.hasExplicitChoice()
        && place.source().isPresent()
        && place.network() == NetworkId.MAINNET) {
      throw OperatorError.usage(
          "Choose whether the present credits become mainnet credits. Give one of "
              + AccountOptions.CHOICES
              + ".");
    }
    if (accounts.inherits(false)
        && place.network() == NetworkId.DEVNET
        && place.generation() == 0) {
      throw OperatorError.usage(
          "No upgrade leads to devnet g0, so it has nothing to inherit. List its accounts.");
    }
  }

  /** Returns the pair, or empty if it needs a predecessor that is not known yet. */
  private static Optional<GenesisPair> validateAndGenerateIfComplete(
      GenesisParameters alpha, GenesisParameters delta, Optional<Hash> predecessor) {
    boolean isComplete = predecessor.isPresent() || (alpha.generation() == 0 && !alpha.inherits());
    // Any hash will do as the predecessor for this validity check.
    GenesisPair pair =
        GenesisGenerator.generatePair(
            alpha, delta, isComplete ? predecessor : Optional.of(alpha.committee().hash()));
    Optional<Rejection> invalid = GenesisGenerator.check(pair);
    if (invalid.isPresent()) {
      throw OperatorError.usage("parameters: " + invalid.get().sentence());
    }
    return isComplete ? Optional.of(pair) : Optional.empty();
  }

  private GenesisParameters buildParameters(
      Lineage place, ChainKind kind, Committee committee, Optional<AccountsRoot> stored) {
    Optional<GenesisParameters> before =
        place.source().map(from -> from.pair().of(kind).parameters());
    try {
      ChainParameters values = chain.applyTo(place.source().map(from -> from.parameters(kind)));
      GenesisParameters parameters =
          GenesisParameters.of(
              place.network(),
              place.generation(),
              kind,
              values,
              chain.deltaMinAlphaBlocks(before, values),
              committee,
              stored.isPresent() ? List.of() : accounts.parseListedAccounts(place.network()));

      return accounts.inherits(before.isPresent())
          ? parameters.withInheritedAccounts()
          : stored.map(parameters::with).orElse(parameters);
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage("parameters: " + e.getMessage());
    }
  }
}
