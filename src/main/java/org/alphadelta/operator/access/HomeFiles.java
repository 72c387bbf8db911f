package org.alphadelta.operator.access;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.config.RemoteSignerKeys;
import org.alphadelta.node.home.HomePins;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.conversion.Conversion;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.SigningHold;

/** Reads and creates the files in a node's home directory. It never overwrites an existing file. */
public final class HomeFiles {
  /** The code of the error for a path that is not a node's home. */
  public static final String NO_HOME = "no-home";

  private HomeFiles() {}

  /**
   * Returns the node home directory at {@code root}. Fails with exit code 2 if {@code adn init} has
   * not created a home there, and with 11 if the home has another version's format.
   */
  public static HomeLayout requireHome(Path root) {
    HomeLayout home = new HomeLayout(root);
    requireAccess(root);
    if (!home.exists()) {
      throw OperatorError.usage(
              home.root()
                  + " is not a node's home: it has no config/adn.conf. Check the path, or create a "
                  + "home with 'adn init'.")
          .withCode(NO_HOME);
    }
    new FormatFile(home).requireReadable();
    return home;
  }

  /**
   * Fails with exit code 2 unless {@code root} does not exist or is a directory without files. It
   * may hold empty directories, such as mount points, and links to empty directories.
   */
  public static void requireAbsentOrEmpty(Path root) {
    requireAccess(root);
    HomeVolumes.requireLinksOf(root);
    if (!FileStatus.exists(root)) {
      return;
    }
    if (!FileStatus.isDirectory(root)) {
      throw OperatorError.usage(root + " is a file. Choose a new or empty directory.");
    }
    if (new FileTree(new FileDisk(), root).containsAnyFile()) {
      String found =
          new HomeLayout(root).exists() ? " is already a node's home." : " is not empty.";
      throw OperatorError.usage(root + found + " Choose a new or empty directory.");
    }
  }

  /** Fails with exit code 2 if {@code root} is a directory that this user cannot enter. */
  public static void requireAccess(Path root) {
    if (FileStatus.isDirectory(root) && !Files.isExecutable(root)) {
      throw OperatorError.usage(
          root
              + " belongs to another user. Run the command as that user, or with sudo if adn is"
              + " installed from the Debian package.");
    }
  }

  /** Loads the configuration of a home, with the overrides of the environment. */
  public static NodeConfig loadConfig(HomeLayout home, CommandContext context)
      throws ConfigException {
    return loadConfig(home, Map.of(), context);
  }

  /**
   * Loads the effective configuration of a home.
   *
   * @param options overrides from the command line, by full configuration key
   */
  public static NodeConfig loadConfig(
      HomeLayout home, Map<String, String> options, CommandContext context) throws ConfigException {
    return ConfigLoader.load(home, options, context.shell().environment());
  }

  /**
   * Returns the pins with which the home's node runs: the governors that the operator trusts, as
   * {@link HomePins} relates them to the home's chains. Fails with exit code 2 if the pin file is
   * missing or is for other chains.
   */
  public static Pins readPins(NodeConfig config) throws ConfigException {
    HomeLayout home = config.home();
    if (Files.notExists(home.pins())) {
      throw OperatorError.usage(
          home.pins()
              + " is missing. Copy the network's pin file there. To found a network, run 'adn"
              + " genesis import' with --pins first.");
    }
    Pins pins = PinFile.read(home.pins());
    Optional<GenesisPairId> current = HomePins.findPairToStart(home);
    if (current.isPresent()) {
      return new HomePins(home, pins).resolveFor(current.get());
    }
    if (pins.network() != config.network() && home.pairNames(new ReadOnlyDisk()).isEmpty()) {
      throw OperatorError.usage(
          lenientFormat(
              "%s is a pin file for %s, but this home is configured for %s. Replace the pin file,"
                  + " or correct adn.network.",
              home.pins(), pins.network(), config.network()));
    }
    return pins;
  }

  /**
   * Returns the network that a home runs, and with it the build that it needs. The file {@code
   * chains/current} says that. {@code adn.network} counts only for a home without chains.
   */
  public static NetworkId readCurrentNetwork(NodeConfig config) {
    return new ChainPointer(new ReadOnlyDisk(), config.home())
        .readIfIntact()
        .or(() -> HomePins.findPairToStart(config.home()))
        .map(GenesisPairId::network)
        .orElse(config.network());
  }

  /**
   * Locks a node's home directory so that a command can change it. Fails with exit code 10 if
   * another process holds the lock, or if a restore of the home is unfinished.
   */
  public static HomeLock lock(HomeLayout home) {
    HomeLock lock = HomeLock.acquire(home);
    try {
      SigningHold.of(home).requireRestoreFinished();
      return lock;
    } catch (OperatorError unfinished) {
      lock.close();
      throw unfinished;
    }
  }

  /**
   * Converts a locked home of an earlier release. A command calls this once it is sure to write
   * what that release might misread.
   */
  public static void convert(HomeLayout home, OperatorShell shell) {
    Conversion.ofHome(new FileDisk(), home).run(shell::printNote);
  }

  /** Reads and decrypts the key that identifies the node to its peers. */
  public static KeyPair readNodeKey(NodeConfig config) throws KeyFileException {
    return KeyFile.read(config.nodeKeyFile(), Passphrase.read(config.passphraseFile()));
  }

  /** Returns the signing state, or empty unless it is in this home's {@code signing/}. */
  public static Optional<HomeSigning> findHomeSigning(NodeConfig config) {
    boolean owns = config.role() == NodeConfig.NodeRole.VALIDATOR && !config.hasSeparateSigner();
    return config
        .home()
        .validatorId()
        .filter(any -> owns)
        .map(id -> homeSigning(new FileDisk(), config.home(), id));
  }

  /** Returns the state of a validator in a home, which may lack its keys. */
  public static HomeSigning homeSigning(Disk disk, HomeLayout home, ValidatorId validator) {
    return new HomeSigning(
        disk,
        home,
        Stream.concat(
                Stream.of(validator.firstKey()), home.validatorKeyFiles().readPublicKeys().stream())
            .distinct()
            .toList());
  }

  private static void requireSigningNotBlocked(NodeConfig config) {
    SigningHold.of(config.home()).requireNone();
  }

  /**
   * Reads the validator's keys, oldest first, and writes nothing. Fails with exit code 10 in a
   * retired home.
   */
  public static ValidatorKeys readValidatorKeys(NodeConfig config) throws KeyFileException {
    requireSigningNotBlocked(config);
    return new ValidatorKeys(
        config.home().validatorKeyFiles().read(Passphrase.read(config.passphraseFile())));
  }

  /**
   * Loads the keys of a node that starts, which can rotate them. Fails like {@link
   * #readValidatorKeys}.
   */
  public static ValidatorKeys loadRotatableKeys(NodeConfig config, HomeSigner signer)
      throws KeyFileException {
    requireSigningNotBlocked(config);
    return config
        .home()
        .validatorKeyFiles()
        .load(
            config.passphraseFile(),
            new SecureRandom(),
            (file, list) -> AtomicFile.ownerOnly(file).replace(list),
            signer::guard);
  }

  /**
   * Returns the public keys that a validator has at its remote signer, oldest first. Fails with
   * exit code 10 in a retired home, and with 2 if the home also has a private key.
   */
  public static List<PublicKey> readSignerPublicKeys(NodeConfig config) throws KeyFileException {
    requireSigningNotBlocked(config);
    List<Path> present = config.home().validatorKeyFiles().listExistingFiles();
    if (!present.isEmpty()) {
      throw OperatorError.usage(
          lenientFormat(
              "%s is set, but %s exists. Move that file to the signer's host, and keep its"
                  + " first line in %s.",
              (config.hasRemoteSigner() ? RemoteSignerKeys.LINK_KEY : RemoteSignerKeys.BUILT_IN)
                  .key(),
              present.getFirst(),
              config.validatorFile()));
    }
    return PublicKeyFile.read(config.validatorFile());
  }

  /**
   * Returns all known public keys of the validator, oldest first, wherever its private keys are. It
   * needs no passphrase.
   *
   * @throws KeyFileException if a home with a remote signer has no readable list of keys
   */
  public static List<PublicKey> readPublicKeys(NodeConfig config) throws KeyFileException {
    List<PublicKey> known = config.home().validatorKeyFiles().readPublicKeys();
    return known.isEmpty() && config.hasSeparateSigner()
        ? PublicKeyFile.read(config.validatorFile())
        : known;
  }

  /** Returns the validator's identity, wherever its private key is. Fails like the above. */
  public static ValidatorId readValidatorId(NodeConfig config) throws KeyFileException {
    return config.hasSeparateSigner()
        ? new ValidatorId(readSignerPublicKeys(config).getFirst())
        : readValidatorKeys(config).identity();
  }

  /** Creates a file and syncs it to disk. If {@code secret} is set, only its owner can read it. */
  public static void createFile(Path file, String text, boolean secret) throws IOException {
    createFile(file, text.getBytes(StandardCharsets.UTF_8), secret);
  }

  public static void createFile(Path file, byte[] content, boolean secret) throws IOException {
    SyncedFiles.create(file, content, secret);
  }
}
