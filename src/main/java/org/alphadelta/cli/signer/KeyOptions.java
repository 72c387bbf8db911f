package org.alphadelta.cli.signer;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.TokenKey;
import org.alphadelta.signer.serve.HeldKey;
import picocli.CommandLine.Option;

/** A picocli mixin for the options that name an existing key, in a file or in a token. */
final class KeyOptions {
  @Option(
      names = "--key",
      paramLabel = "FILE",
      description = "Use the Ed25519 key in this PKCS#8 file, which stays where it is.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "File with the passphrase of an encrypted --key.")
  private Optional<Path> passphraseFile = Optional.empty();

  @Option(
      names = "--pkcs11-module",
      paramLabel = "FILE",
      description =
          "Use a key in a token, through this PKCS#11 library. Needs --hsm-label and --key-label.")
  private Optional<Path> module = Optional.empty();

  @Option(names = "--hsm-label", paramLabel = "LABEL", description = "Label of the token.")
  private Optional<String> token = Optional.empty();

  @Option(
      names = "--key-label",
      paramLabel = "LABEL",
      description = "Label of the Ed25519 key pair in the token.")
  private Optional<String> label = Optional.empty();

  @Option(
      names = "--pin-file",
      paramLabel = "FILE",
      description =
          "File with the token's PIN. Without it, the PIN comes from "
              + KeyLoader.PIN_VARIABLE
              + " or a prompt.")
  private Optional<Path> pinFile = Optional.empty();

  /** Returns the key that the options name, after loading it once. Empty if they name none. */
  Optional<HeldKey> existing(KeyLoader loader) throws KeyFileException {
    Optional<HeldKey.Source> source = source();
    if (source.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new HeldKey(loader.load(source.get()).publicKey(), source.get(), true));
    } catch (OperatorError unusable) {
      // A token that was never seen is a wrong option. Only one in signer.conf is worth a retry.
      throw OperatorError.usage(String.valueOf(unusable.getMessage()));
    }
  }

  private Optional<HeldKey.Source> source() {
    if (passphraseFile.isPresent() && file.isEmpty()) {
      throw OperatorError.usage("--passphrase-file belongs to --key. Give both, or neither.");
    }
    if (Stream.of(module, token, label, pinFile).allMatch(Optional::isEmpty)) {
      return file.map(
          path ->
              new HeldKey.InFile(path.toAbsolutePath(), passphraseFile.map(Path::toAbsolutePath)));
    }
    if (file.isPresent() || module.isEmpty() || token.isEmpty() || label.isEmpty()) {
      throw OperatorError.usage(
          "For a key in a token, give --pkcs11-module, --hsm-label and --key-label, and no --key.");
    }
    return Optional.of(
        new HeldKey.InToken(
            new TokenKey.Location(module.get().toAbsolutePath(), token.get(), label.get()),
            pinFile.map(Path::toAbsolutePath)));
  }
}
