package org.alphadelta.cli.signer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.NetworkOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.signer.serve.HeldKey;
import org.alphadelta.signer.serve.SignerHome;
import org.alphadelta.signer.serve.SignerSettings;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.FollowedCommittee;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningOrigin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn signer init}: creates the directory of a remote signer. */
@Command(
    name = "init",
    description =
        "Create the directory of a remote signer. It gets a new validator key, unless an option names an existing one.",
    footer = {
      "  adn signer init --home signer1 --network testnet",
      "  adn signer init --home signer1 --network testnet --from node1",
      "  adn signer init --home signer1 --network testnet --key validator.pem"
    })
@ShowsAddresses
public final class SignerInit extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();
  @Mixin private final NetworkOption network = new NetworkOption();
  @Mixin private final KeyOptions keyOptions = new KeyOptions();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description = "Home of a stopped validator. Its keys and signing state move to the signer.")
  private Optional<Path> from = Optional.empty();

  @Option(
      names = "--new-key",
      description =
          "State that the named key has never signed. Otherwise it signs nothing before 'adn signer recover'.")
  private boolean isNewKey;

  @Override
  protected int run() throws IOException, ConfigException, KeyFileException {
    SignerHome home = directory.home();
    HomeFiles.requireAbsentOrEmpty(home.root());
    KeyLoader loader = new KeyLoader(home, shell());
    Optional<HeldKey> given = keyOptions.loadGivenKey(loader);
    if (from.isPresent()) {
      moveKeysFromNode(
          home, loader, given, HomeFiles.loadConfig(HomeFiles.requireHome(from.get()), context()));
    } else {
      createHome(home);
      HeldKey key =
          given.isPresent() ? given.get() : loader.store(KeyPair.generate(shell().random()));
      if (given.isEmpty() || isNewKey) {
        new SigningOrigin(home.disk(), home.layout(), new ValidatorId(key.publicKey()))
            .declareNeverSigned();
      }
      home.write(new SignerSettings(network.id(), List.of(key)));
    }
    home.openState().close(); // turns those files into the first state
    if (!home.readState().history().knowsAllSignatures()) {
      printNote("note: " + SigningOrigin.recoveryAdvice(home.layout()));
    }
    printResult(home);
    return ExitCode.DONE;
  }

  private void createHome(SignerHome home) throws IOException, KeyFileException {
    SyncedFiles.createPrivateDirectory(home.root());
    SyncedFiles.createPrivateDirectory(home.root().resolve("keys"));
    Passphrase.Generated made = Passphrase.generate(shell().random());
    HomeFiles.createFile(home.root().resolve(SignerHome.PASSPHRASE), made.line(), true);
    KeyFile.write(
        home.root().resolve(SignerHome.LINK_KEY),
        KeyPair.generate(shell().random()),
        made.passphrase(),
        shell().random());
  }

  /**
   * The node loses its keys only when the signer has them, and the signer may sign only when the
   * node may not. No crash can therefore leave two directories that sign, or none with a key.
   */
  private void moveKeysFromNode(
      SignerHome home, KeyLoader loader, Optional<HeldKey> given, NodeConfig node)
      throws IOException, KeyFileException {
    HomeLayout layout = node.home();
    try (HomeLock lock = HomeFiles.lock(node.home())) {
      List<Signer> pairs = HomeFiles.readValidatorKeys(node).all();
      List<SigningFolder.Entry> signed = requireMovableState(node, layout);
      var origin =
          new SigningOrigin(home.disk(), layout, new ValidatorId(pairs.getFirst().publicKey()));
      origin.requireAllSignaturesKnown();
      if (given.isPresent()
          && pairs.stream().noneMatch(pair -> pair.publicKey().equals(given.get().publicKey()))) {
        throw OperatorError.usage(
            KeyLoader.describe(given.get().source()),
            "the key " + given.get().publicKey().hex(),
            "a key of " + layout.root());
      }
      confirmation.warnAndConfirm(
          shell(),
          "The validator's private keys will be deleted from "
              + layout.root()
              + ". From then on, only this signer can sign for it.");
      createHome(home);
      List<HeldKey> keys = new ArrayList<>();
      for (Signer pair : pairs) {
        boolean isGiven = given.filter(key -> key.publicKey().equals(pair.publicKey())).isPresent();
        keys.add(isGiven ? given.orElseThrow() : loader.store(pair));
      }
      copySigningStateAndCommittees(layout, signed, home);
      SigningOrigin moved = origin.copySuspendedTo(home.layout());
      SignerSettings settings = new SignerSettings(network.id(), keys);
      home.write(settings);
      origin.deleteFile();
      moved.clearSuspended();
      SignStates.readAll(layout)
          .values()
          .forEach(
              state -> FileSignState.overwrite(home.disk(), layout, state.toRemoteSignerStub()));

      new AtomicFile(home.disk(), PublicKeyFile.pathFor(layout.validatorKey()))
          .replace(Bytes.utf8(PublicKeyFile.format(settings.publicKeys())));
      deleteKeys(home.disk(), layout.validatorKeyFiles(), settings);
    }
  }

  /** The newest committees come along, so that keys that have left cannot mislead the signer. */
  private static void copySigningStateAndCommittees(
      HomeLayout node, List<SigningFolder.Entry> signed, SignerHome to) throws IOException {
    for (SigningFolder.Entry entry : signed) {
      new AtomicFile(to.disk(), to.layout().signing().resolve(entry.path().getFileName()))
          .replace(Bytes.of(Files.readAllBytes(entry.path())));
    }
    for (GenesisSummary known : GenesisFiles.read(to.disk(), node).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        StoredBlocks.readLastChange(node.blocks(known.pair(), kind))
            .ifPresent(
                new FollowedCommittee(to.disk(), to.layout(), known.pair().chain(kind))::write);
      }
    }
  }

  /** The node refuses to use a remote signer until all of these files are gone. */
  private static void deleteKeys(Disk disk, ValidatorKeyFiles files, SignerSettings moved) {
    files.listRotatedFiles(moved.identity()).forEach(file -> new FileTree(disk, file).delete());
    // A file in keys/ hides one of the same name in the spare directory, which is usually its copy.
    for (Path hidden : files.listRotatedFiles(moved.identity())) {
      if (KeyFile.readPublicKey(hidden).filter(moved.publicKeys()::contains).isPresent()) {
        new FileTree(disk, hidden).delete();
      }
    }
    new FileTree(disk, files.first()).delete();
  }

  private List<SigningFolder.Entry> requireMovableState(NodeConfig node, HomeLayout layout) {
    if (HomeFiles.readCurrentNetwork(node) != network.id()) {
      throw OperatorError.usage(
          "--network",
          network.id().label(),
          HomeFiles.readCurrentNetwork(node) + ", which " + layout.root() + " runs");
    }
    SigningFolder folder = new SigningFolder(layout);
    List<SigningFolder.Entry> entries =
        Stream.concat(folder.readEntries().stream(), folder.findMissingStates().stream()).toList();
    for (SigningFolder.Entry entry : entries) {
      if (entry instanceof SigningFolder.Damaged damaged) {
        throw damaged.damage();
      }
    }
    return entries;
  }

  private void printResult(SignerHome home) throws KeyFileException {
    record Report(String home, NetworkId network, PublicKey linkKey, PublicKey validatorKey) {}
    PublicKey link = home.readLinkKey().publicKey();
    ValidatorId validator = home.readSettings().identity();
    print(
        List.of(
            "created a signer for " + network.id() + " in " + home.root(),
            "link key       " + link.hex(),
            "validator key  " + validator.hex(),
            from.isPresent()
                ? "Next, set adn.signer.link-key to the link key in the node's config/adn.conf, and run 'adn signer serve'."
                : "Next, create the node with 'adn init --signer LINK_KEY --validator-key VALIDATOR_KEY'."),
        new Report(home.root().toString(), network.id(), link, validator.firstKey()));
  }
}
