package org.alphadelta.signer.serve;

import java.nio.file.Path;
import java.time.InstantSource;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.ChainList;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * The directory of a remote signer. {@link FileStateStore}, {@link GenesisCopies} and {@link
 * SignerLog} describe its folders. Every write is durable on return.
 *
 * @param clock dates the record, and decides when an approval expires
 */
public record SignerHome(Disk disk, Path root, InstantSource clock) {
  /** The passphrase of the keys that the signer has made or copied, relative to the directory. */
  public static final Path PASSPHRASE = Path.of("keys", "passphrase");

  /** The key that identifies the signer to its nodes, relative to the directory. */
  public static final Path LINK_KEY = Path.of("keys", "link.key");

  private static final int MAX_SETTINGS_BYTES = 1024 * 1024;

  public static SignerHome of(Path root) {
    return new SignerHome(new FileDisk(), root, InstantSource.system());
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
    Bytes text =
        new ReadOnlyDisk()
            .read(settingsFile(), MAX_SETTINGS_BYTES)
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        root
                            + " is not a signer's directory: it has no signer.conf. Check the path, or create one with 'adn signer init'."));
    new FormatFile(layout()).requireReadable();
    return SignerSettings.parse(settingsFile(), text.utf8());
  }

  /**
   * Opens the state, and locks the directory until that is closed. Fails with exit code 10 if
   * another process has the directory, or a signing file is damaged.
   */
  public StateStore openState() {
    return FileStateStore.open(this);
  }

  /** Reads the validator's state to show it, also while the signer runs. This writes nothing. */
  public ValidatorState readState() {
    return FileStateStore.besideSigner(this).readValidator();
  }

  /**
   * Returns the upgrade certificates that the operator has brought, by their approvals' ids, and
   * those that have split a served chain, by its genesis hash.
   */
  HashedFiles<UpgradeCertificate> certificates() {
    return new HashedFiles<>(this, "certificates", UpgradeCertificate.CODEC);
  }

  public void write(SignerSettings settings) {
    new FormatFile(layout()).writeIfAbsent(disk);
    new AtomicFile(disk, settingsFile()).replace(Bytes.utf8(settings.format()));
  }

  /**
   * Returns the chains that have a signing state. Throws {@code StoreDamage} if a signing file is
   * damaged.
   */
  public ChainList readChains() {
    return new ChainList(
        new SigningFolder(layout())
            .readStates().stream().map(state -> state.record().chain()).toList());
  }

  public KeyPair readLinkKey() throws KeyFileException {
    return KeyFile.read(root.resolve(LINK_KEY), Passphrase.read(root.resolve(PASSPHRASE)));
  }

  private Path settingsFile() {
    return layout().signerSettings();
  }
}
