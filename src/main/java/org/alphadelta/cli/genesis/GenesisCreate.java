package org.alphadelta.cli.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cli.NetworkOption;
import org.alphadelta.cli.ProgressLine;
import org.alphadelta.cli.ScratchFolder;
import org.alphadelta.cli.Shell;
import org.alphadelta.config.PinFile;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.genesis.AccountsRoot;
import org.alphadelta.genesis.GenesisAccount;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisParameters;
import org.alphadelta.genesis.Pins;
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
    description =
        "Create the files for a new network or an upgrade: the Alpha and Delta genesis "
            + "blocks, the parameter files from which they are generated, and a pin file (the "
            + "list of validators that nodes trust to vouch for the genesis).",
    footer =
        "  adn genesis create --network testnet --generation 0 --out genesis0 --governor "
            + "axtest1gs5expjsqj4punzg7nwszkqefsprfx7vvexdjmjqp63xnyv234gsrcaaje")
final class GenesisCreate extends AdnCommand {
  @Mixin private final NetworkOption network = new NetworkOption();

  @Option(
      names = "--generation",
      required = true,
      paramLabel = "N",
      description =
          "Generation of the chains: 0 for a new network, increased by 1 each time the "
              + "network gets a new genesis.")
  private int generation;

  @Option(
      names = "--governor",
      required = true,
      paramLabel = "ADDRESS",
      description =
          "Address of a governor (a validator whose vote decides on upgrades). Can be "
              + "repeated.")
  private List<Address> governors = new ArrayList<>();

  @Option(
      names = "--public",
      paramLabel = "ADDRESS",
      description =
          "Address of a public validator (a validator that takes part in consensus but, "
              + "unlike a governor, does not vouch for a genesis). Can be repeated.")
  private List<Address> publics = new ArrayList<>();

  @Option(
      names = "--account",
      paramLabel = "ADDRESS=CREDITS",
      description = "Initial balance of an account, on both chains. Can be repeated.")
  private List<String> accounts = new ArrayList<>();

  @Option(
      names = "--accounts",
      paramLabel = "FILE",
      description =
          "File of initial balances, with one ADDRESS=CREDITS per line. Empty lines and "
              + "comments that start with # are ignored. The accounts are "
              + "written to DIR/state, and the genesis holds only their Merkle root and count.")
  private Optional<Path> accountsFile = Optional.empty();

  @Option(
      names = "--inherit-accounts",
      description =
          "For an upgrade: each new chain starts with the accounts that its source chain has "
              + "when the upgrade activates.")
  private boolean inherits;

  @Option(
      names = "--predecessor",
      paramLabel = "HASH",
      description =
          "For an upgrade, the genesis hash of the Alpha chain that is being upgraded. If "
              + "this option is omitted and --generation is above 0, the genesis.pair file is "
              + "not written, and 'adn proposal draft' supplies the hash later.")
  private Optional<Hash> predecessor = Optional.empty();

  @Option(
      names = "--out",
      required = true,
      paramLabel = "DIR",
      description = "Output directory. Must be new or empty.")
  private Path out = Path.of("");

  @Mixin private final ChainParameterOptions chain = new ChainParameterOptions();

  GenesisCreate(Shell shell) {
    super(shell);
  }

  @Override
  protected int run() throws IOException {
    HomeFiles.requireFree(out);
    if (inherits && (accountsFile.isPresent() || !accounts.isEmpty())) {
      throw OperatorError.usage("Give either --inherit-accounts or a list of accounts, not both.");
    }
    if (accountsFile.isEmpty()) {
      create(Optional.empty(), Optional.empty());
      return ExitCode.DONE;
    }
    try (ScratchFolder scratch = ScratchFolder.onTheDiskOf(out)) {
      AccountsRoot stored;
      try (ProgressLine progress = new ProgressLine(shell())) {
        stored =
            new AccountsFile(network.id(), accountsFile.get(), accounts())
                .divide(scratch, progress);
      }
      create(Optional.of(stored), Optional.of(scratch.path().resolve(AccountsFile.STATE)));
    }
    return ExitCode.DONE;
  }

  /**
   * Writes the files that {@code adn genesis create} produces. If the initial accounts are stored
   * in separate files ({@code chunks}), those are moved into place first, so that no genesis file
   * refers to missing accounts.
   */
  private void create(Optional<AccountsRoot> stored, Optional<Path> chunks) throws IOException {
    Committee committee = committee();
    GenesisParameters alpha = parameters(ChainKind.ALPHA, committee, stored);
    GenesisParameters delta = parameters(ChainKind.DELTA, committee, stored);
    Optional<GenesisPair> pair =
        (generation == 0 && !inherits) || predecessor.isPresent()
            ? Optional.of(GenesisGenerator.pair(alpha, delta, predecessor))
            : Optional.empty();
    // Generations above 0 need a predecessor hash. Any hash will do for this validity check.
    GenesisPair tried =
        pair.orElseGet(
            () -> GenesisGenerator.pair(alpha, delta, Optional.of(alpha.committee().hash())));
    Optional<Rejection> invalid = GenesisGenerator.check(tried);
    if (invalid.isPresent()) {
      throw OperatorError.usage("parameters: " + invalid.get().sentence());
    }
    Pins pins = new Pins(network.id(), generation, new TreeSet<>(committee.keys(Role.GOVERNOR)));
    HomeFiles.directory(out);
    if (chunks.isPresent()) {
      new FileTree(new FileDisk(), chunks.get().toAbsolutePath())
          .moveTo(out.toAbsolutePath().resolve(AccountsFile.STATE));
    }
    for (GenesisParameters parameters : List.of(alpha, delta)) {
      byte[] content = parameters.canonical().toArray();
      HomeFiles.write(out.resolve(parameters.kind().label() + ".params"), content, false);
      HomeFiles.write(out.resolve(parameters.cid().toString()), content, false);
    }
    if (pair.isPresent()) {
      HomeFiles.write(out.resolve("genesis.pair"), pair.get().canonical().toArray(), false);
    }
    HomeFiles.write(out.resolve("pins.json"), PinFile.text(pins), false);
    printResult(alpha, delta, pair);
  }

  private void printResult(
      GenesisParameters alpha, GenesisParameters delta, Optional<GenesisPair> pair) {
    record Report(
        String directory,
        NetworkId network,
        int generation,
        String alphaParamsHash,
        String deltaParamsHash,
        Optional<Hash> alphaHash,
        Optional<Hash> deltaHash) {}
    List<String> lines =
        new ArrayList<>(List.of("alpha.params  " + alpha.cid(), "delta.params  " + delta.cid()));
    pair.ifPresent(
        p -> {
          lines.add("alpha genesis " + p.alpha().hash().hex());
          lines.add("delta genesis " + p.delta().hash().hex());
        });
    print(
        lines,
        new Report(
            out.toString(),
            network.id(),
            generation,
            alpha.cid().toString(),
            delta.cid().toString(),
            pair.map(p -> p.alpha().hash()),
            pair.map(p -> p.delta().hash())));
  }

  private GenesisParameters parameters(
      ChainKind kind, Committee committee, Optional<AccountsRoot> stored) {
    try {
      GenesisParameters parameters =
          GenesisParameters.of(
              network.id(),
              generation,
              kind,
              chain.parameters(),
              chain.deltaMinAlphaBlocks(),
              committee,
              stored.isPresent() ? List.of() : accounts());
      ParameterFiles.requireFits(kind.label() + ".params", parameters.canonical().length());
      return inherits ? parameters.inheriting() : stored.map(parameters::with).orElse(parameters);
    } catch (IllegalArgumentException e) {
      throw new OperatorError(ExitCode.USAGE, "parameters: " + e.getMessage());
    }
  }

  private Committee committee() {
    List<Member> members = new ArrayList<>();
    governors.forEach(a -> members.add(new Member(key("--governor", a), Role.GOVERNOR)));
    publics.forEach(a -> members.add(new Member(key("--public", a), Role.PUBLIC)));
    try {
      return Committee.of(members);
    } catch (IllegalArgumentException e) {
      throw new OperatorError(ExitCode.USAGE, "committee: " + e.getMessage());
    }
  }

  private PublicKey key(String option, Address address) {
    if (address.network() != network.id()) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: the address is for %s, but --network is %s.",
              option, address.network(), network.id()));
    }
    if (!Ed25519.isValid(address.key())) {
      throw OperatorError.usage(
          lenientFormat(
              "%s: %s does not contain a valid Ed25519 key. Use the address that 'adn keys list'"
                  + " shows.",
              option, address));
    }
    return address.key();
  }

  private List<GenesisAccount> accounts() {
    List<GenesisAccount> parsed = new ArrayList<>();
    long sum = 0;
    for (String text : accounts) {
      parsed.add(AccountsFile.parse(network.id(), "--account", text));
      sum = AccountsFile.added(sum, parsed.getLast(), "--account " + text);
    }
    return parsed;
  }
}
