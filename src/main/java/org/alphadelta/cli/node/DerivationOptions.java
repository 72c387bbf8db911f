package org.alphadelta.cli.node;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.DerivationPath;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.RecoveryPhrase;
import picocli.CommandLine.Option;

/** A picocli mixin that chooses one of a recovery phrase's keys. */
final class DerivationOptions {
  @Option(
      names = "--account",
      paramLabel = "N",
      description = "Use the phrase's key at m/44'/1'/N'/0'/0' (default: 0).")
  private Optional<Integer> account = Optional.empty();

  @Option(
      names = "--path",
      paramLabel = "PATH",
      description = "Use the phrase's key at this SLIP-0010 path, such as m/44h/1h/0h/0h/7h.")
  private Optional<DerivationPath> path = Optional.empty();

  @Option(
      names = "--bip39-passphrase-file",
      paramLabel = "FILE",
      description =
          "File whose first line is the phrase's own passphrase (default: none). Each passphrase gives other keys.")
  private Optional<Path> passphraseFile = Optional.empty();

  boolean isGiven() {
    return account.isPresent() || path.isPresent() || passphraseFile.isPresent();
  }

  KeyPair deriveKey(RecoveryPhrase phrase) throws KeyFileException {
    return phrase.deriveKey(
        passphraseFile.isPresent()
            ? Optional.of(Passphrase.read(passphraseFile.get()))
            : Optional.empty(),
        path());
  }

  /** Names what the key depends on besides the words. */
  String describe() {
    return "path "
        + path()
        + (passphraseFile.isPresent() ? ", with a" : ", no")
        + " BIP-39 passphrase";
  }

  private DerivationPath path() {
    if (account.isPresent() && path.isPresent()) {
      throw OperatorError.usage("Give --account or --path, not both.");
    }
    return path.orElseGet(() -> DerivationPath.ofAccount(account.orElse(0)));
  }
}
