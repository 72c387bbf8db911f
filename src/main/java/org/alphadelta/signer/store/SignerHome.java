package org.alphadelta.signer.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.text.Hocon;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.SettingsFile;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.signing.FollowedCommittee;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.StateClaim;

/**
 * The directory of a signer. {@link FileStateStore}, {@link FloorFile}, {@link GenesisCopies} and
 * {@link SignerLog} describe its folders. Every write is durable on return.
 *
 * @param clock dates the record, and decides when an approval expires
 */
public record SignerHome(Disk disk, Path root, InstantSource clock) {
  /** The passphrase of the keys that the signer has made or copied, relative to the directory. */
  public static final Path PASSPHRASE = Path.of("keys", "passphrase");

  /** The key that identifies the signer to its nodes, relative to the directory. */
  public static final Path LINK_KEY = Path.of("keys", "link.key");

  public static SignerHome of(Path root) {
    return of(new FileDisk(), root);
  }

  static SignerHome of(Disk disk, Path root) {
    return new SignerHome(disk, root, InstantSource.system());
  }

  /** Returns the built-in signer if the path is the home of a node that has one. */
  public static SignerHome locate(Path path) {
    SignerHome builtIn = of(new HomeLayout(path).builtInSigner());
    return builtIn.exists() ? builtIn : of(path);
  }

  public HomeLayout layout() {
    return new HomeLayout(root);
  }

  public boolean exists() {
    return disk.exists(settingsFile());
  }

  /**
   * Reads the settings. Fails with exit code 2 if they are missing or malformed, and with 11 if the
   * directory has another version's format.
   */
  public SignerSettings readSettings() {
    String text =
        SettingsFile.readIfPresent(settingsFile(), Hocon.MAX_BYTES)
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        root
                            + " is not a signer's directory: it has no signer.conf. Check the path, or create one with 'adn signer init'."));
    new FormatFile(layout()).requireReadable();
    return SignerSettings.parse(settingsFile(), text);
  }

  /** Fails with exit code 13 if a signer starts before its directory, keys or state are mounted. */
  public void requireMounted() {
    for (Path file : List.of(settingsFile(), root.resolve(LINK_KEY))) {
      if (Files.notExists(file)) {
        throw OperatorError.notReady(
            file
                + " is missing. Mount its volume, check the path, or create a signer with 'adn signer init'.");
      }
    }
    if (!isShared() && Volumes.isEmptyFolder(layout().signing())) {
      throw Volumes.emptyFolderError(layout().signing());
    }
  }

  /** Returns whether the state is in etcd. */
  public boolean isShared() {
    return readSettings().sharedAs().isPresent();
  }

  /** Returns what tells a state in files from its copies. A shared state has no original. */
  public Optional<StateClaim> findClaim() {
    return isShared() ? Optional.empty() : Optional.of(new StateClaim(disk, layout()));
  }

  /** Returns the folder of the {@link EtcdAccess}. */
  public Path etcdFolder() {
    return root.resolve("keys").resolve("etcd");
  }

  /**
   * Opens the state, and locks the directory until that is closed. Fails with exit code 10 if
   * another process has the directory, or a signing file is damaged. An etcd that is away is no
   * failure here.
   */
  public StateStore openState() {
    return isShared() ? openLocked(lock -> connect(Optional.of(lock))) : FileStateStore.open(this);
  }

  /**
   * Like {@link #openState}, for a recovery, which needs no usable state. Fails with exit code 13
   * if etcd is away.
   */
  public StateStore openStateForRecovery() {
    return isShared()
        ? openLocked(lock -> new NewIncarnation(this, openRegister(), lock))
        : FileStateStore.open(this);
  }

  private StateStore openLocked(Function<HomeLock, StateStore> open) {
    HomeLock lock = HomeLock.acquire(layout());
    try {
      requireMoveFinished();
      // Release 0.5.0 would take the floor for an empty one, and recover without it.
      new FormatFile(layout()).raiseToCurrent(disk);
      return open.apply(lock);
    } catch (RuntimeException refused) {
      lock.close();
      throw refused instanceof StateStore.Busy busy ? busy.toOperatorError() : refused;
    }
  }

  private void requireMoveFinished() {
    if (FileStateStore.exists(this)) {
      throw OperatorError.usage(
          root
              + " was interrupted while it moved its signing state to or from etcd. Repeat that command.");
    }
  }

  /** Fails if the link key or, for a shared state, a file that leads to etcd is unusable. */
  public void checkFiles() throws KeyFileException {
    var unused = readLinkKey();
    findClaim().filter(claim -> readState().maySignBlocks()).ifPresent(StateClaim::requireOriginal);
    if (isShared()) {
      requireMoveFinished();
      new FloorFile(this).read(sharedValues());
      openRegister().close();
    }
  }

  /** Opens the validator's state for a command, also while the signer runs. */
  public StateStore openStateBesideSigner() {
    return isShared() ? connect(Optional.empty()) : FileStateStore.besideSigner(this);
  }

  SharedStateStore connect(Optional<HomeLock> directoryLock) {
    Register register = openRegister();
    try {
      return new SharedStateStore(register, this, directoryLock);
    } catch (RuntimeException unreadable) {
      register.close();
      throw unreadable;
    }
  }

  private Register openRegister() {
    return EtcdRegister.connect(EtcdAccess.read(etcdFolder()));
  }

  SharedValues sharedValues() {
    try {
      return new SharedValues(readSettings().identity(), readLinkKey());
    } catch (KeyFileException unreadable) {
      throw OperatorError.usage(String.valueOf(unreadable.getMessage())).causedBy(unreadable);
    }
  }

  /**
   * A state to show to the operator. Nothing may be signed from it.
   *
   * @param obstacle why etcd cannot be used. The state is then the last that this signer has seen.
   */
  public record View(ValidatorState validator, List<GuardState> chains, Optional<String> obstacle) {
    public ChainList chainIds() {
      return new ChainList(chains.stream().map(GuardState::chain).toList());
    }

    /** Returns the newest committee of a chain, unless that is its first. */
    public Optional<Committee> findChangedCommittee(ChainId chain) {
      return chains.stream()
          .filter(one -> one.chain().equals(chain))
          .flatMap(one -> one.lastChange().stream())
          .map(CommitteeChange::next)
          .findFirst();
    }
  }

  /**
   * Reads the state, also while the signer runs. Throws {@code StoreDamage} if a signing file is
   * damaged.
   */
  public View readView() {
    if (!isShared()) {
      return new View(
          readState(),
          new SigningFolder(layout())
              .readStates().stream()
                  .map(
                      record ->
                          new GuardState(
                              record,
                              new FollowedCommittee(new ReadOnlyDisk(), layout(), record.chain())
                                  .read()))
                  .toList(),
          Optional.empty());
    }
    try (SharedStateStore store = connect(Optional.empty())) {
      return store.view(readSettings().identity());
    }
  }

  /** Like {@link #readView}, for only the validator's state. */
  public ValidatorState readState() {
    return isShared() ? readView().validator() : FileStateStore.besideSigner(this).readValidator();
  }

  /**
   * Returns the upgrade certificates that the operator has brought, by their approvals' ids, and
   * those that have split a served chain, by its genesis hash.
   */
  public HashedFiles<UpgradeCertificate> certificates() {
    return new HashedFiles<>(this, "certificates", UpgradeCertificate.CODEC);
  }

  public void write(SignerSettings settings) {
    new FormatFile(layout()).writeIfAbsent(disk);
    new AtomicFile(disk, settingsFile()).replace(Bytes.utf8(settings.format()));
  }

  /** Like {@link #readView}, for only the chains that have a signing state. */
  public ChainList readChains() {
    return readView().chainIds();
  }

  public KeyPair readLinkKey() throws KeyFileException {
    return KeyFile.read(root.resolve(LINK_KEY), Passphrase.read(root.resolve(PASSPHRASE)));
  }

  public Path settingsFile() {
    return layout().signerSettings();
  }
}
