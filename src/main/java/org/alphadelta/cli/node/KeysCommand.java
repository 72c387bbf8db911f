package org.alphadelta.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CommandGroup;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.RecoveryPhrase;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn keys}: generates and inspects encrypted key files. It never prints a private key. */
@Command(
    name = "keys",
    subcommands = {
      KeysCommand.Generate.class,
      KeysRecover.class,
      KeysList.class,
      KeysNewValidator.class
    },
    description = "Generate, recover and list keys.",
    footer = "  adn keys list --home node1")
public final class KeysCommand extends CommandGroup {

  /**
   * A picocli mixin for {@code --network}. A key has a different address on each network, and this
   * option shows only the address for the given network.
   */
  static final class Addresses {
    @Option(
        names = "--network",
        paramLabel = "NETWORK",
        description = "Show the address for this network only (default: all networks).")
    private Optional<NetworkId> network = Optional.empty();

    boolean isGiven() {
      return network.isPresent();
    }

    private List<NetworkId> networks() {
      return network.map(List::of).orElse(List.of(NetworkId.values()));
    }

    Record toJson(PublicKey key) {
      record Report(PublicKey key, Map<String, Address> addresses) {}
      Map<String, Address> addresses = new LinkedHashMap<>();
      networks().forEach(n -> addresses.put(n.label(), new Address(n, key)));
      return new Report(key, addresses);
    }

    Table toTable(PublicKey key) {
      Table table = new Table().row("key", key.hex());
      networks().forEach(n -> table.row(n.label(), new Address(n, key)));
      return table;
    }
  }

  @Command(
      name = "generate",
      description = "Generate a key and write it to an encrypted file.",
      footer = {
        "  adn keys generate validator.key --passphrase-file passphrase --network testnet",
        "  adn keys generate wallet.key --passphrase-file passphrase --phrase-file new-phrase.txt"
      })
  static final class Generate extends AdnCommand {
    @Parameters(paramLabel = "FILE", description = "Output file. Must not exist.")
    private Path file = Path.of("");

    @Option(
        names = "--passphrase-file",
        required = true,
        paramLabel = "FILE",
        description = "File whose first line is the passphrase that encrypts the key.")
    private Path passphraseFile = Path.of("");

    @Option(
        names = "--phrase-file",
        paramLabel = "FILE",
        description =
            "Derive the key from a new BIP-39 phrase, and write its 24 words to this file. Must not exist.")
    private Optional<Path> phraseFile = Optional.empty();

    @Mixin private final DerivationOptions derivation = new DerivationOptions();
    @Mixin private final Addresses addresses = new Addresses();

    @Override
    protected int run() throws KeyFileException, IOException {
      if (derivation.isGiven() && phraseFile.isEmpty()) {
        throw OperatorError.usage(
            "--account, --path and --bip39-passphrase-file need --phrase-file.");
      }
      Passphrase passphrase = Passphrase.read(passphraseFile);
      KeyFile.requireCreatable(file);
      KeyPair pair =
          phraseFile.isPresent()
              ? writePhraseAndDeriveKey(phraseFile.get())
              : KeyPair.generate(shell().random());
      KeyFile.write(file, pair, passphrase, shell().random());
      print(addresses.toTable(pair.publicKey()), addresses.toJson(pair.publicKey()));
      phraseFile.ifPresent(
          words ->
              printNote(
                  "note: "
                      + words
                      + " holds the unencrypted phrase ("
                      + derivation.describe()
                      + "). Copy it to paper, then delete the file."));
      return ExitCode.DONE;
    }

    /** The phrase is written before the key, so that no crash leaves a key without its phrase. */
    private KeyPair writePhraseAndDeriveKey(Path words) throws KeyFileException, IOException {
      if (words.toString().matches("-|(\\p{Alpha}+\\s+){11}.*")
          || Files.exists(words)
          || words.toAbsolutePath().normalize().equals(file.toAbsolutePath().normalize())) {
        throw OperatorError.usage(
            "--phrase-file must name a new file of its own. To use a phrase that you have, run 'adn keys recover'.");
      }
      RecoveryPhrase phrase = RecoveryPhrase.generate(shell().random());
      KeyPair pair = derivation.deriveKey(phrase);
      phrase.write(words);
      return pair;
    }
  }
}
