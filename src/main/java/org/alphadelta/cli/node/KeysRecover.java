package org.alphadelta.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.RecoveryPhrase;
import org.alphadelta.core.crypto.SecretFile;
import org.alphadelta.operator.access.InputFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn keys recover}: writes the key file for a recovery phrase. It creates no signing state,
 * because a phrase does not say what its key has signed.
 */
@Command(
    name = "recover",
    description = "Derive a key from a BIP-39 phrase and write it to an encrypted file.",
    footer = "  adn keys recover again.key --phrase-file words.txt --passphrase-file passphrase")
@ShowsAddresses
final class KeysRecover extends AdnCommand {
  private static final int MAX_PHRASE_BYTES = 4096;

  @Parameters(paramLabel = "FILE", description = "Output file. Must not exist.")
  private Path file = Path.of("");

  @Option(
      names = "--phrase-file",
      required = true,
      paramLabel = "FILE",
      description = "File with the 12 to 24 words, or - to type them or pipe them in.")
  private Path phraseFile = Path.of("");

  @Option(
      names = "--passphrase-file",
      required = true,
      paramLabel = "FILE",
      description = "File whose first line is the passphrase that encrypts the key. It may be new.")
  private Path passphraseFile = Path.of("");

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      description = "Write the key only if it has this address.")
  private Optional<Address> expected = Optional.empty();

  @Mixin private final DerivationOptions derivation = new DerivationOptions();
  @Mixin private final KeysCommand.Addresses addresses = new KeysCommand.Addresses();

  @Override
  protected int run() throws KeyFileException, IOException {
    KeyFile.requireCreatable(file);
    Passphrase passphrase = Passphrase.read(passphraseFile);
    String choice = derivation.describe();
    RecoveryPhrase phrase = readPhrase();
    if (phrase.isWellKnown()) {
      printNote("warning: everybody knows this phrase. Use its keys only on a local network.");
    }
    KeyPair pair = derivation.deriveKey(phrase);
    if (expected.isPresent() && !expected.get().key().equals(pair.publicKey())) {
      throw OperatorError.no(
          "The phrase gives "
              + new Address(expected.get().network(), pair.publicKey())
              + " ("
              + choice
              + "), which is not --address. Check the words, --account and --bip39-passphrase-file.");
    }
    KeyFile.write(file, pair, passphrase, shell().random());
    print(addresses.toTable(pair.publicKey()), addresses.toJson(pair.publicKey()));
    printNote(
        "note: " + choice + ". For a validator's key, continue with docs/runbooks/lost-disk.md.");
    return ExitCode.DONE;
  }

  private RecoveryPhrase readPhrase() throws IOException, KeyFileException {
    Optional<String> typed = Optional.empty();
    if (phraseFile.toString().equals("-")) {
      typed = shell().askSecret("Recovery phrase, on one line (not shown):");
    } else if (Files.isRegularFile(phraseFile)) {
      SecretFile.requirePrivate(phraseFile);
    } else if (!Files.exists(phraseFile)) {
      // The value is not repeated, because it may be the phrase itself.
      throw OperatorError.usage(
          "--phrase-file: no such file. Name a file that holds the words, or give - to type them.");
    }
    try {
      return RecoveryPhrase.parse(
          typed.isPresent()
              ? typed.get()
              : InputFile.readBytes(phraseFile, MAX_PHRASE_BYTES).utf8());
    } catch (IllegalArgumentException wrong) {
      throw OperatorError.usage(String.valueOf(wrong.getMessage()));
    }
  }
}
