package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.founding.AccountsFile;
import org.alphadelta.operator.founding.FewGovernors;
import org.alphadelta.operator.founding.Founders;
import org.alphadelta.operator.founding.FoundingFile;
import org.alphadelta.operator.founding.GenesisFolder;
import org.alphadelta.operator.founding.ShortPeriods;
import org.alphadelta.operator.proposal.AccountCounts;
import org.alphadelta.operator.relaunch.DeadChain;
import org.alphadelta.operator.relaunch.Relaunch;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.signer.store.SignerHome;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn genesis found}: builds a network's first genesis from a founding file and the
 * founders' applications. No option changes the result, and whoever has passed the files on is not
 * trusted.
 */
@Command(
    name = "found",
    description = {
      "Build the genesis of a new network from its founders' applications. Every founder runs this with the same files, and all compare one hash. Exits with 3 if an application is missing or wrong.",
      "The founding file has lines of the form KEY = VALUE. It needs 'network', and the names of the 'governors', separated by commas. It may name 'public' validators. 'credits' is each founder's balance, and 'credits.NAME' or 'credits.ADDRESS' that of one account.",
      "The other keys are like the options of 'adn genesis create': block-interval, min-block-interval, voting-period, notice, freeze, horizon, resubmission-pause, delta-min-alpha-blocks, transfer-fee, memo-byte-fee, new-account-fee, max-block-bytes and rules-version.",
      "To relaunch a network that has lost its quorum, add 'restart.alpha' and 'restart.delta', and follow docs/runbooks/lost-quorum.md. Both chains end at an upgrade's split, unless 'restart.stayers = true'. Exits with 3 if the old home is forged or a later block is certified, and with 4 if it is behind."
    },
    footer =
        "  adn genesis found founding.txt alice.json bob.json carol.json dave.json --home node1 --out genesis0")
@ShowsAddresses
final class GenesisFound extends AdnCommand {
  @Parameters(index = "0", paramLabel = "FILE", description = "The founding file.")
  private Path file = Path.of("");

  @Parameters(
      index = "1..*",
      arity = "1..*",
      paramLabel = "APPLICATION",
      description = "Each founder's file from 'adn validator apply --founding', in any order.")
  private List<Path> applications = new ArrayList<>();

  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description =
          "Your node's home or your signer's directory. Its key must be among the founders. It is not changed.")
  private Path home = Path.of("");

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description = "Directory for the genesis and its pin file. Must be new or empty.")
  private Path out = Path.of("");

  @Option(
      names = "--old-home",
      paramLabel = "DIR",
      description =
          "For a relaunch: any node's home on the old network. It is verified, and not changed.")
  private Optional<Path> oldHome = Optional.empty();

  @Option(
      names = "--old-pins",
      paramLabel = "FILE",
      description =
          "For a relaunch: the old network's pin file, from a source that you trust. Never take it from somebody else's home or backup.")
  private Optional<Path> oldPins = Optional.empty();

  @Option(
      names = "--stopped",
      paramLabel = "FILE",
      description =
          "For a relaunch: a report from 'adn signer stop'. Give that of every founder, and any other that you get.")
  private List<Path> stopped = new ArrayList<>();

  private record Report(
      String directory,
      NetworkId network,
      Optional<DisplayName> founder,
      Hash alphaHash,
      Hash deltaHash,
      List<DeadChain.End> restart) {}

  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    HomeFiles.requireAbsentOrEmpty(out);
    FoundingFile founding = FoundingFile.read(file);
    if (founding.relaunch().isPresent()
        ? oldHome.isEmpty() || oldPins.isEmpty()
        : oldHome.isPresent() || oldPins.isPresent() || !stopped.isEmpty()) {
      throw OperatorError.usage(
          "Give --old-home, --old-pins and --stopped exactly if "
              + file
              + " has restart.alpha and restart.delta.");
    }
    Map<Path, StopReport> reports = new LinkedHashMap<>();
    for (Path path : stopped) {
      reports.put(path, InputFile.read(path, StopReport.CODEC));
    }
    Founders founders = Founders.verifyApplications(founding, applications, reports.values());
    GenesisPair plain = founding.buildGenesis(founders::keyOf, Map.of());
    Optional<Member> own = founders.findOwnMember(plain.committee(), home, context());
    if (oldHome.isEmpty()) {
      confirmRiskyPeriods(founding);
      GenesisFolder.create(out, plain);
      printResult(plain, own, Optional.empty());
      return ExitCode.DONE;
    }
    progress().showActivity("Reading the old chains");
    Relaunch.Result result =
        new Relaunch(oldHome.get(), oldPins.orElseThrow(), reports)
            .verifyChainsAndWriteGenesis(founders, out, shell(), this::confirmRiskyPeriods);
    printResult(result.genesis(), own, Optional.of(result));
    return ExitCode.DONE;
  }

  private void confirmRiskyPeriods(FoundingFile founding) {
    ShortPeriods.findWarning(Optional.empty(), founding.chain())
        .ifPresent(warning -> confirmation.warnAndConfirm(shell(), warning));
  }

  private void printResult(GenesisPair pair, Optional<Member> own, Optional<Relaunch.Result> old) {
    GenesisPairId id = pair.id();
    List<GenesisParameters> chains = List.of(pair.alpha().parameters(), pair.delta().parameters());
    AccountCounts counts =
        new AccountCounts(
            Optional.empty(), List.of(out.resolve(AccountsFile.STATE)), AccountCounts.THOROUGH);
    Table table = new GenesisText(chains, counts.sumGenesisAccounts(chains)).toTable();
    old.ifPresent(result -> new RelaunchText(result).addRowsTo(table));
    table.row("you are", own.map(one -> one.label(id.network())).orElse("an observer"));
    // Delta's genesis contains the hash of Alpha's, so its hash stands for both.
    table.row("hash to compare", id.delta().hex());
    List<DeadChain.End> ends = old.map(Relaunch.Result::ends).orElse(List.of());
    print(
        table,
        new Report(
            out.toString(), id.network(), own.flatMap(Member::name), id.alpha(), id.delta(), ends));
    FewGovernors.findWarning(pair.committee().keys(Role.GOVERNOR).size())
        .ifPresent(this::printNote);
    printNote("Ask every other founder directly for their hash. If all are equal to yours, run:");
    Path written = out.resolve(GenesisFolder.PAIR);
    printNote(
        SignerHome.of(home).exists()
            ? lenientFormat(
                "  adn signer approve --genesis %s --home %s",
                ShellWord.quote(written), ShellWord.quote(home))
            : lenientFormat(
                "  adn genesis import %s --pins %s --home %s",
                ShellWord.quote(written),
                ShellWord.quote(out.resolve(GenesisFolder.PINS)),
                ShellWord.quote(home)));
  }
}
