package org.alphadelta.operator.signer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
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
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.signer.store.SharedName;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerSettings;
import org.alphadelta.signer.store.StateSharing;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.FollowedCommittee;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningOrigin;

/** Creates the directory of a signer, and those of the signers that share its state. */
public record SignerCreation(SignerHome home, OperatorShell shell) {
  /** What the operator confirms before a state moves from etcd into one signer's files. */
  public static final String LEAVE_WARNING =
      "The signing state will move from etcd into this directory. No other signer of this validator can ever sign again.";

  /**
   * Creates a signer with a new key, or with one that stays where it is.
   *
   * @param isNewKey whether the operator declares that the given key has never signed
   */
  public void create(NetworkId network, Optional<HeldKey> given, boolean isNewKey)
      throws IOException, KeyFileException {
    createDirectory();
    HeldKey key =
        given.isPresent()
            ? given.get()
            : new KeyLoader(home, shell).store(KeyPair.generate(shell.random()));
    if (given.isEmpty() || isNewKey) {
      new SigningOrigin(home.disk(), home.layout(), new ValidatorId(key.publicKey()))
          .declareNeverSigned();
    }
    home.write(new SignerSettings(network, List.of(key)));
    home.openState().close(); // turns those files into the first state
  }

  /**
   * Creates another signer with the same keys, and lists it in the shared state. It also gets this
   * signer's floor, so that it notices an etcd that is restored before its first start.
   *
   * @return a sentence for each key that the operator must bring to its host
   */
  public List<String> createSibling(String name, Path target) throws IOException {
    SignerSettings settings = home.readSettings();
    SharedName listed = new StateSharing(home).listSigner(name, shell.random());
    SignerHome created = SignerHome.of(target);
    SyncedFiles.createPrivateDirectory(target);
    copyFiles(home.root().resolve("keys"), target.resolve("keys"));
    EtcdAccess.read(home.etcdFolder()).copyTo(created.etcdFolder());
    new StateSharing(home).copyFloorTo(created);
    // The settings come last, because they mark the directory as complete.
    created.write(settings.withSharedName(Optional.of(listed)));
    return settings.keys().stream()
        .map(HeldKey::source)
        .filter(key -> !(key instanceof HeldKey.InFile in) || in.file().isAbsolute())
        .map(
            key ->
                "It also needs "
                    + KeyLoader.describe(key)
                    + ". Correct its signer.conf if that key is elsewhere on its host.")
        .toList();
  }

  private void copyFiles(Path from, Path to) throws IOException {
    SyncedFiles.createPrivateDirectory(to);
    for (String name : home.disk().list(from)) {
      if (FileStatus.isRegularFile(from.resolve(name))) {
        HomeFiles.createFile(to.resolve(name), Files.readAllBytes(from.resolve(name)), true);
      }
    }
  }

  /** Says what a signer that has left can still do. */
  public static String formatRevocationAdvice(String name) {
    return "The former "
        + name
        + " still has the validator's key and access to etcd. Wipe it. If it may be in other hands, see docs/runbooks/keys.md#the-key-is-stolen.";
  }

  private void createDirectory() throws IOException, KeyFileException {
    SyncedFiles.createPrivateDirectory(home.root());
    SyncedFiles.createPrivateDirectory(home.root().resolve("keys"));
    Passphrase.Generated made = Passphrase.generate(shell.random());
    HomeFiles.createFile(home.root().resolve(SignerHome.PASSPHRASE), made.line(), true);
    KeyFile.write(
        home.root().resolve(SignerHome.LINK_KEY),
        KeyPair.generate(shell.random()),
        made.passphrase(),
        shell.random());
  }

  /**
   * The node loses its keys only when the signer has them, and the signer may sign only when the
   * node may not. No crash can therefore leave two directories that sign, or none with a key.
   *
   * @param given one of the node's keys that the operator has put into a token or another file
   * @param confirmation runs before anything changes, and throws to cancel
   */
  public void moveKeysFromNode(NodeConfig node, Optional<HeldKey> given, Runnable confirmation)
      throws IOException, KeyFileException {
    KeyLoader loader = new KeyLoader(home, shell);
    HomeLayout layout = node.home();
    try (HomeLock lock = HomeFiles.lock(node.home())) {
      List<Signer> pairs = HomeFiles.readValidatorKeys(node).all();
      SigningFolder.requireUndamaged(new SigningFolder(layout).readEntriesAndMissingStates());
      var state =
          new HomeSigning(home.disk(), layout, pairs.stream().map(Signer::publicKey).toList());
      state.requireMaySign();
      if (given.isPresent()
          && pairs.stream().noneMatch(pair -> pair.publicKey().equals(given.get().publicKey()))) {
        throw OperatorError.usage(
            KeyLoader.describe(given.get().source()),
            "the key " + given.get().publicKey().hex(),
            "a key of " + layout.root());
      }
      confirmation.run();
      HomeFiles.convert(layout, shell);
      createDirectory();
      List<HeldKey> keys = new ArrayList<>();
      for (Signer pair : pairs) {
        boolean isGiven = given.filter(key -> key.publicKey().equals(pair.publicKey())).isPresent();
        keys.add(isGiven ? given.orElseThrow() : loader.store(pair));
      }
      state.copySuspendedTo(home.layout());
      copySigningStateAndCommittees(layout, home);
      SignerSettings settings = new SignerSettings(HomeFiles.readCurrentNetwork(node), keys);
      home.write(settings);
      HomeSigning.forget(home.disk(), layout);
      try (StateStore moved = home.openState()) {
        StateMaintenance.resume(moved);
      }
      new SigningFolder(layout)
          .readStates()
          .forEach(
              record -> FileSignState.overwrite(home.disk(), layout, record.toRemoteSignerStub()));

      new AtomicFile(home.disk(), PublicKeyFile.pathFor(layout.validatorKey()))
          .replace(Bytes.utf8(PublicKeyFile.format(settings.publicKeys())));
      deleteKeys(home.disk(), layout.validatorKeyFiles(), settings);
    }
  }

  /** The newest committees come along, so that keys that have left cannot mislead the signer. */
  private static void copySigningStateAndCommittees(HomeLayout node, SignerHome to)
      throws IOException {
    for (SignRecord state : new SigningFolder(node).readStates()) {
      new AtomicFile(to.disk(), to.layout().signState(state.chain(), state.validator()))
          .replace(Bytes.of(Files.readAllBytes(node.signState(state.chain(), state.validator()))));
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
}
