package org.alphadelta.cli.genesis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.Table;
import org.alphadelta.cli.genesis.GenesisOptions.NewGenesis;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GovernorBound;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.founding.FewGovernors;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.operator.founding.ShortPeriods;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.proposal.PairSummary;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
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
      "Create the genesis of a network whose keys you hold yourself, or prepare that of an upgrade for 'adn upgrade propose --params'. Writes the genesis, its parameter files and a pin file.",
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
  @Mixin private final GenesisOptions content = new GenesisOptions();

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description = "Output directory. Must be new or empty.")
  private Path out = Path.of("");

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException {
    HomeFiles.requireAbsentOrEmpty(out);
    Lineage place = lineage.read(context());
    try (NewGenesis genesis =
        content.build(
            place, () -> ScratchFolder.createOnDiskOf(out), progress(), this::printNote)) {
      writeGenesis(place, genesis);
    }
    return ExitCode.DONE;
  }

  /**
   * Writes the files that {@code adn genesis create} produces. If the initial accounts are stored
   * in separate files, those are moved into place first, so that no genesis file refers to missing
   * accounts.
   */
  private void writeGenesis(Lineage place, NewGenesis genesis) throws IOException {
    GenesisParameters alpha = genesis.alpha();
    GenesisParameters delta = genesis.delta();
    Optional<GenesisPair> pair = genesis.pair();
    Committee committee = alpha.committee();
    Optional<Path> chunks = genesis.scratch().map(one -> one.path().resolve(AccountsFile.STATE));
    place
        .source()
        .map(source -> source.findPeriodWarning(alpha))
        .orElseGet(() -> ShortPeriods.findWarning(Optional.empty(), alpha.chain()))
        .ifPresent(warning -> confirmation.warnAndConfirm(shell(), warning));
    SyncedFiles.createDirectories(out);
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

  private void warnIfBalancesDropped(Lineage place, boolean inherits) {
    boolean mayBeSuccessor =
        place.generation() > 0
            || place.predecessor().isPresent()
            || Progression.isNeverUpgraded(place.network());
    if (place.source().isPresent() && !inherits) {
      printNote("warning: an upgrade to this genesis drops all balances.");
    } else if (place.source().isEmpty() && mayBeSuccessor && !content.hasAccountsChoice()) {
      printNote(
          "warning: this genesis has no accounts, so an upgrade to it drops all balances. Use"
              + " --from to keep the accounts, members and parameters of a running network.");
    }
  }

  private Optional<UpgradeChanges> compareWithSource(
      Lineage place, GenesisParameters alpha, GenesisParameters delta) {
    AccountCounts counts =
        new AccountCounts(
            lineage.node(), List.of(out.resolve(AccountsFile.STATE)), AccountCounts.BRIEF);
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
}
