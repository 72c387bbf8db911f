package org.alphadelta.cli.signer;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.TokenUri;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.signer.store.HeldKey;
import picocli.CommandLine.Option;

/** A picocli mixin for the options that name an existing key, in a file or in a token. */
final class KeyOptions {
  @Option(
      names = "--key",
      paramLabel = "FILE|URI",
      description =
          "Use this Ed25519 key, which stays where it is: a PKCS#8 file, or a key in a token, as in 'pkcs11:token=LABEL;object=LABEL?module-path=FILE&pin-source=FILE' (RFC 7512). Without pin-source, the PIN comes from "
              + KeyLoader.PIN_VARIABLE
              + " or a prompt.")
  private Optional<String> key = Optional.empty();

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "File with the passphrase of an encrypted --key.")
  private Optional<Path> passphraseFile = Optional.empty();

  /** Returns the key that the options name, after loading it once. Empty if they name none. */
  Optional<HeldKey> loadGivenKey(KeyLoader loader) throws KeyFileException {
    Optional<HeldKey.Source> source = parseKeySource().map(loader::recognizeOwnFile);
    if (source.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(new HeldKey(loader.load(source.get()).publicKey(), source.get()));
    } catch (OperatorError unusable) {
      // A token that was never seen is a wrong option. Only one in signer.conf is worth a retry.
      throw OperatorError.usage(String.valueOf(unusable.getMessage()));
    }
  }

  private Optional<HeldKey.Source> parseKeySource() {
    if (passphraseFile.isPresent() && key.map(TokenUri::hasScheme).orElse(true)) {
      throw OperatorError.usage("--passphrase-file belongs to --key FILE. Give both, or neither.");
    }
    Path here = Path.of("").toAbsolutePath();
    try {
      return key.map(
          text ->
              TokenUri.hasScheme(text) || text.contains("pin-value=")
                  ? new HeldKey.InToken(TokenUri.parse(text, here))
                  : new HeldKey.InFile(here.resolve(text), passphraseFile.map(here::resolve)));
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.usage("--key: " + malformed.getMessage());
    }
  }
}
