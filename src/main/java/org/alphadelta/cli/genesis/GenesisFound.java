package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Joiner;
import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.api.json.ChainApi.ChainIdJson;
import org.alphadelta.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.InputFile;
import org.alphadelta.cli.ScratchFolder;
import org.alphadelta.cli.ShortPeriods;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.cli.Table;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.SyncedFiles;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.StopReport;
import org.alphadelta.governance.Application;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.store.chain.StateFiles;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.StoreDamage;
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
      "To restart a network that has lost its quorum, add 'restart.alpha' and 'restart.delta', and follow docs/runbooks/lost-quorum.md. Both chains end at an upgrade's split, unless 'restart.stayers = true'. Exits with 3 if the old home is forged or a later block is certified, and with 4 if it is behind."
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
          "For a restart: any node's home on the old network. It is verified, and not changed.")
  private Optional<Path> oldHome = Optional.empty();

  @Option(
      names = "--old-pins",
      paramLabel = "FILE",
      description =
          "For a restart: the old network's pin file, from a source that you trust. Never take it from somebody else's home or backup.")
  private Optional<Path> oldPins = Optional.empty();

  @Option(
      names = "--stopped",
      paramLabel = "FILE",
      description =
          "For a restart: a report from 'adn signer stop'. Give that of every founder, and any other that you get.")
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
    HomeFiles.requireFree(out);
    FoundingFile founding = FoundingFile.read(file);
    if (founding.restart().isPresent()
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
    Map<DisplayName, PublicKey> proven =
        keys(
            founding,
            oldHome.isPresent()
                ? reports.values().stream().map(founding::id).toList()
                : List.of(founding.id()));
    Function<DisplayName, PublicKey> keys = name -> Objects.requireNonNull(proven.get(name));
    GenesisPair plain = founding.genesis(keys, Map.of());
    Optional<Member> own = own(plain.committee());
    if (oldHome.isEmpty()) {
      confirmPeriods(founding);
      write(plain, own, Optional.empty());
      return ExitCode.DONE;
    }
    try (Closer closer = Closer.create()) {
      progress().busy("Reading the old chains");
      HomeLayout layout = HomeFiles.existing(oldHome.get());
      ScratchFolder scratch = ScratchFolder.onTheDiskOf(out);
      closer.register(scratch::close);
      ForeignHome copy =
          new ForeignHome(layout, oldPins.orElseThrow(), reports, scratch.path(), closer);
      DeadNetwork old = DeadNetwork.open(copy, reports, founding);
      old.requireEndAt(founding.restart().orElseThrow(), shell());
      old.requireNewKeys(plain.committee());
      FoundingFile filled = founding.after(old.inForce());
      var unused = filled.genesis(keys, Map.of()); // finds a mistake before anything is written
      confirmPeriods(filled);
      // A forged page shows only when it is read, and must leave nothing in the directory.
      Path state = scratch.path().resolve(AccountsFile.STATE);
      StateFiles files = new StateFiles(new FileDisk(), state);
      Map<ChainKind, AccountsRoot> accounts = new EnumMap<>(ChainKind.class);
      old.chains().forEach(chain -> accounts.put(chain.head().kind(), chain.write(files)));
      HomeFiles.directory(out);
      SyncedFiles.syncName(Files.move(state, out.resolve(AccountsFile.STATE)));
      write(filled.genesis(keys, accounts), own, Optional.of(old));
    } catch (StoreDamage damage) {
      throw ForeignHome.unproven(damage.what());
    } catch (IllegalArgumentException malformed) {
      throw ForeignHome.unproven(String.valueOf(malformed.getMessage()));
    }
    return ExitCode.DONE;
  }

  private void write(GenesisPair pair, Optional<Member> own, Optional<DeadNetwork> old)
      throws IOException {
    HomeFiles.directory(out);
    GenesisFolder.write(
        out, pair.alpha().parameters(), pair.delta().parameters(), Optional.of(pair));
    report(pair, own, old);
  }

  private void confirmPeriods(FoundingFile founding) {
    ShortPeriods.warning(Optional.empty(), founding.chain())
        .ifPresent(warning -> confirmation.require(shell(), warning));
  }

  /** Returns the proven key of every founder, and of nobody else. */
  private Map<DisplayName, PublicKey> keys(FoundingFile founding, List<ChainId> ids)
      throws IOException {
    Map<DisplayName, PublicKey> keys = new LinkedHashMap<>();
    for (Path path : applications) {
      Application application = verified(path, ids);
      DisplayName name =
          application
              .name()
              .filter(founding.names()::contains)
              .orElseThrow(
                  () ->
                      OperatorError.no(
                          path + " is from nobody that " + file + " names. Leave it out."));
      if (keys.containsKey(name)) {
        throw OperatorError.no(
            lenientFormat(
                "%s is a second application of %s. Ask %s which one to use.", path, name, name));
      }
      if (keys.containsValue(application.key())) {
        throw OperatorError.no(
            path + " has the key of another application. Each founder needs a separate key.");
      }
      keys.put(name, application.key());
    }
    List<DisplayName> missing =
        founding.names().stream().filter(name -> !keys.containsKey(name)).toList();
    if (!missing.isEmpty()) {
      throw OperatorError.no(
          lenientFormat(
              "There is no application of %s. Give one for every name in %s.",
              Joiner.on(", ").join(missing), file));
    }
    return keys;
  }

  private Application verified(Path path, List<ChainId> ids) throws IOException {
    ApplicationJson json = ApplicationFile.read(path);
    ChainId founding =
        ids.stream()
            .filter(id -> json.chain().equals(ChainIdJson.of(id)))
            .findFirst()
            .orElseThrow(
                () ->
                    OperatorError.no(
                        lenientFormat(
                            "%s was not signed for the values in %s. Agree on one founding file and one version of adn, and have its sender apply again.%s",
                            path,
                            file,
                            oldHome.isPresent()
                                ? " But first check that its sender's report is among --stopped."
                                : "")));
    Application application = json.application();
    if (!application.verify(founding, Ed25519.verifier())) {
      throw OperatorError.no(path + " has an invalid signature. Ask its founder for the original.");
    }
    return application;
  }

  /**
   * Anybody can apply under any name. Only its bearer can tell that the key is another one. An
   * observer may check a restart, and has no key.
   */
  private Optional<Member> own(Committee founders) throws ConfigException, KeyFileException {
    SignerHome signer = SignerHome.of(home);
    if (oldHome.isPresent()
        && !signer.exists()
        && HomeFiles.config(HomeFiles.existing(home), context()).role()
            == NodeConfig.NodeRole.OBSERVER) {
      return Optional.empty();
    }
    ValidatorId id =
        signer.exists()
            ? signer.settings().identity()
            : HomeFiles.validatorIdentity(HomeFiles.config(HomeFiles.existing(home), context()));
    return founders.members().stream()
        .filter(member -> member.id().equals(id))
        .findFirst()
        .map(Optional::of)
        .orElseThrow(
            () ->
                OperatorError.no(
                    "No application has the key of "
                        + home
                        + ". If you applied with that key, somebody has replaced your application: warn the other founders."));
  }

  private void report(GenesisPair pair, Optional<Member> own, Optional<DeadNetwork> old) {
    GenesisPairId id = pair.id();
    List<GenesisParameters> chains = List.of(pair.alpha().parameters(), pair.delta().parameters());
    AccountCounts counts =
        new AccountCounts(
            Optional.empty(), List.of(out.resolve(AccountsFile.STATE)), AccountCounts.THOROUGH);
    Table table = new GenesisText(chains, counts.of(chains)).table();
    old.ifPresent(network -> network.describe(table));
    table.row("you are", own.map(one -> one.label(id.network())).orElse("an observer"));
    // Delta's genesis contains the hash of Alpha's, so its hash stands for both.
    table.row("hash to compare", id.delta().hex());
    List<DeadChain.End> ends = old.map(DeadNetwork::ends).orElse(List.of());
    print(
        table,
        new Report(
            out.toString(), id.network(), own.flatMap(Member::name), id.alpha(), id.delta(), ends));
    FewGovernors.note(pair.committee().keys(Role.GOVERNOR).size()).ifPresent(this::say);
    say("Ask every other founder directly for their hash. If all are equal to yours, run:");
    Path written = out.resolve(GenesisFolder.PAIR);
    say(
        SignerHome.of(home).exists()
            ? lenientFormat("  adn signer approve --genesis %s --home %s", written, home)
            : lenientFormat(
                "  adn genesis import %s --pins %s --home %s",
                written, out.resolve(GenesisFolder.PINS), home));
  }
}
