package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.PublicKeyFile;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * A node's home that is about to be created. All input is checked before the first write, and no
 * file is overwritten.
 */
public final class NewHome {
  /**
   * The operator's choices besides the configuration.
   *
   * @param remoteKey a validator key that a remote signer holds
   * @param passphraseFile empty to generate a passphrase and store it in the home
   */
  public record Request(
      NetworkId network,
      boolean isObserver,
      Optional<PublicKey> remoteKey,
      Optional<Path> pinFile,
      Optional<Path> passphraseFile) {}

  /** The public keys of the created home. An observer has no {@code validator} key. */
  public record Keys(PublicKey node, Optional<PublicKey> validator) {}

  private final Request request;
  private final Optional<Pins> pinned;
  private final Optional<Passphrase> givenPassphrase;

  private NewHome(Request request, Optional<Pins> pinned, Optional<Passphrase> givenPassphrase) {
    this.request = request;
    this.pinned = pinned;
    this.givenPassphrase = givenPassphrase;
  }

  /**
   * Reads the files that a request names. Fails with exit code 2 if the pins are another network's.
   */
  public static NewHome readInputs(Request request) throws ConfigException, KeyFileException {
    Optional<Path> file = request.passphraseFile();
    return new NewHome(
        request,
        readPins(request.pinFile(), request.network()),
        file.isPresent() ? Optional.of(Passphrase.read(file.get())) : Optional.empty());
  }

  /**
   * Writes the keys, the pins and the configuration into a directory that is absent or empty.
   *
   * @param text the configuration file, from which {@code config} was loaded
   */
  public Keys writeFiles(HomeLayout created, NodeConfig config, String text, SecureRandom random)
      throws IOException, KeyFileException {
    Optional<PublicKey> remote = request.remoteKey();
    SyncedFiles.createPrivateDirectory(created.root());
    new FormatFile(created).writeIfAbsent(new FileDisk());
    SyncedFiles.createPrivateDirectory(created.keys());
    SyncedFiles.createPrivateDirectory(created.configDirectory());
    Passphrase passphrase =
        givenPassphrase.isPresent() ? givenPassphrase.get() : writeNewPassphrase(created, random);
    PublicKey nodeKey = writeNewKey(config.nodeKeyFile(), passphrase, random);
    Optional<PublicKey> validator =
        request.isObserver() || remote.isPresent()
            ? remote
            : Optional.of(writeNewKey(created.validatorKey(), passphrase, random));
    if (remote.isPresent()) {
      HomeFiles.createFile(
          config.validatorFile(), PublicKeyFile.format(List.of(remote.get())), false);
    }
    if (validator.isPresent() && remote.isEmpty()) {
      new SigningOrigin(new FileDisk(), created, new ValidatorId(validator.get()))
          .declareNeverSigned();
    }
    if (pinned.isPresent()) {
      HomeFiles.createFile(created.pins(), PinFile.format(pinned.get()), false);
    }
    // Write the configuration last, because this file marks the directory as a complete home.
    HomeFiles.createFile(created.config(), text, false);
    return new Keys(nodeKey, validator);
  }

  private static Optional<Pins> readPins(Optional<Path> pins, NetworkId network)
      throws ConfigException {
    if (pins.isEmpty()) {
      return Optional.empty();
    }
    Pins read = PinFile.read(pins.get());
    if (read.network() != network) {
      throw OperatorError.usage(
          lenientFormat(
              "%s is a pin file for %s, but --network is %s.",
              pins.get(), read.network(), network));
    }
    return Optional.of(read);
  }

  private static Passphrase writeNewPassphrase(HomeLayout created, SecureRandom random)
      throws IOException {
    Passphrase.Generated generated = Passphrase.generate(random);
    HomeFiles.createFile(created.passphrase(), generated.line(), true);
    return generated.passphrase();
  }

  private static PublicKey writeNewKey(Path file, Passphrase passphrase, SecureRandom random)
      throws KeyFileException {
    KeyPair pair = KeyPair.generate(random);
    KeyFile.write(file, pair, passphrase, random);
    return pair.publicKey();
  }
}
