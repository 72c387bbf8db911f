package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.access.HomeFiles;
import org.alphadelta.access.ScratchFolder;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.genesis.LineageOptions.Lineage;
import org.alphadelta.config.ConfigException;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.founding.AccountsFile;
import org.alphadelta.founding.FewGovernors;
import org.alphadelta.founding.GenesisFolder;
import org.alphadelta.founding.ShortPeriods;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.proposal.AccountCounts;
import org.alphadelta.proposal.PairSummary;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.FileTree;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn genesis create}: writes the genesis blocks of Alpha and Delta and the parameter files
 * from which they are generated. It also writes a pin file, which tells nodes which governors to
 * trust.
 */
@Command(
    name = "create",
    description = {
      "Create the genesis of an upgrade, or of a network whose keys you hold yourself. Writes the genesis, its parameter files and a pin file.",
      "A PERIOD is a time such as 90m, 24h or 7d, or a number of Alpha blocks such as 43200blocks.",
      ChainParameterOptions.DEFAULTS_HELP
    },
    footer = {
      "  adn genesis create --network testnet --generation 0 --out genesis0 --governor "
          + "axtest1gs5expjsqj4punzg7nwszkqefsprfx7vvexdjmjqp63xnyv234gsrcaaje",
      "  adn genesis create --from node1 --out genesis1 --transfer-fee 2 --voting-period 2d",
      "  adn genesis create --from http://127.0.0.1:4180 --out mainnet0 --network mainnet "
          + "--inherit-accounts"
    })
final class GenesisCreate extends AdnCommand {
  @Mixin private final LineageOptions lineage = new LineageOptions();
  @Mixin private final MemberOptions members = new MemberOptions();
  @Mixin private final AccountOptions accounts = new AccountOptions();

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description = "Output directory. Must be new or empty.")
  private Path out = Path.of("");

  @Mixin
  private final ChainParameterOptions.ForGenesis chain = new ChainParameterOptions.ForGenesis();

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException {
    HomeFiles.requireAbsentOrEmpty(out);
    Lineage place = lineage.read(context());
    requireAccountsChoice(place);
    Committee committee = members.buildCommittee(place.network(), place.source());
    Optional<Path> file = accounts.file();
    if (file.isEmpty()) {
      writeGenesis(place, committee, Optional.empty(), Optional.empty());
      return ExitCode.DONE;
    }
    try (ScratchFolder scratch = ScratchFolder.createOnDiskOf(out)) {
      AccountsRoot stored;
      try (ProgressLine progress = new ProgressLine(shell())) {
        stored =
            new AccountsFile(
                    place.network(), file.get(), accounts.parseListedAccounts(place.network()))
                .writeChunks(scratch, progress);
      }
      Path chunks = scratch.path().resolve(AccountsFile.STATE);
      writeGenesis(place, committee, Optional.of(stored), Optional.of(chunks));
    }
    return ExitCode.DONE;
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

  /**
   * Writes the files that {@code adn genesis create} produces. If the initial accounts are stored
   * in separate files ({@code chunks}), those are moved into place first, so that no genesis file
   * refers to missing accounts.
   */
  private void writeGenesis(
      Lineage place, Committee committee, Optional<AccountsRoot> stored, Optional<Path> chunks)
      throws IOException {
    GenesisParameters alpha = buildParameters(place, ChainKind.ALPHA, committee, stored);
    GenesisParameters delta = buildParameters(place, ChainKind.DELTA, committee, stored);
    Optional<GenesisPair> pair = validateAndGenerateIfComplete(alpha, delta, place.predecessor());
    place
        .source()
        .map(source -> source.findPeriodWarning(alpha))
        .orElseGet(() -> ShortPeriods.findWarning(Optional.empty(), alpha.chain()))
        .ifPresent(warning -> confirmation.warnAndConfirm(shell(), warning));
    HomeFiles.createDirectories(out);
    if (chunks.isPresent()) {
      new FileTree(new FileDisk(), chunks.get().toAbsolutePath())
          .moveTo(out.toAbsolutePath().resolve(AccountsFile.STATE));
    }
    GenesisFolder.write(out, alpha, delta, pair);
    warnIfBalancesDropped(place, alpha.inherits());
    GovernorBound bound = committee.governorBound();
    bound
        .singleGovernorWarning(committee.size())
        .ifPresent(why -> printNote("warning: " + why + "."));
    FewGovernors.findWarning(committee.keys(Role.GOVERNOR).size()).ifPresent(this::printNote);
    printResult(alpha, delta, pair, compareWithSource(place, alpha, delta));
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

  private void warnIfBalancesDropped(Lineage place, boolean inherits) {
    boolean mayBeSuccessor =
        place.generation() > 0
            || place.predecessor().isPresent()
            || place.network() == NetworkId.MAINNET;
    if (place.source().isPresent() && !inherits) {
      printNote("warning: an upgrade to this genesis drops all balances.");
    } else if (place.source().isEmpty() && mayBeSuccessor && !accounts.hasExplicitChoice()) {
      printNote(
          "warning: this genesis has no accounts, so an upgrade to it drops all balances. Use"
              + " --from to keep the accounts, members and parameters of a running network.");
    }
  }

  private Optional<UpgradeChanges> compareWithSource(
      Lineage place, GenesisParameters alpha, GenesisParameters delta) {
    AccountCounts counts =
        new AccountCounts(
            place.node(), List.of(out.resolve(AccountsFile.STATE)), AccountCounts.BRIEF);
    return place
        .source()
        .map(
            source ->
                UpgradeChanges.of(
                    alpha.inherits(),
                    PairSummary.ofRunning(source, counts),
                    PairSummary.ofProposed(alpha, delta, counts)));
  }

  private void printResult(
      GenesisParameters alpha,
      GenesisParameters delta,
      Optional<GenesisPair> pair,
      Optional<UpgradeChanges> changes) {
    record Report(
        String directory,
        NetworkId network,
        int generation,
        String alphaParamsHash,
        String deltaParamsHash,
        Optional<Hash> alphaHash,
        Optional<Hash> deltaHash,
        Optional<UpgradeChanges> changes) {}
    Committee committee = alpha.committee();
    Table table =
        new Table()
            .row("alpha.params", alpha.cid())
            .row("delta.params", delta.cid())
            .rowIfPresent("alpha genesis", pair.map(p -> p.alpha().hash().hex()))
            .rowIfPresent("delta genesis", pair.map(p -> p.delta().hash().hex()))
            .row("validators", GenesisText.describeSizeAndFaultTolerance(committee))
            .row("governors", committee.governorBound().summary());
    if (changes.isPresent()) {
      changes.get().formatDifferences().forEach(table::row);
      table.row(
          (alpha.inherits() ? "The accounts are inherited. " : "")
              + (changes.get().differences().isEmpty() ? "All" : "All other")
              + " members and parameters stay the same.");
    }
    print(
        table,
        new Report(
            out.toString(),
            alpha.network(),
            alpha.generation(),
            alpha.cid().toString(),
            delta.cid().toString(),
            pair.map(p -> p.alpha().hash()),
            pair.map(p -> p.delta().hash()),
            changes));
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
