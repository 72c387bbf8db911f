package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.cli.Cli;
import org.alphadelta.operator.access.HomeFiles;
import tools.jackson.databind.JsonNode;

/** A holder of credits, who has an encrypted key file and the URL of a node, but no home. */
public record Wallet(Path key, Path passphrase, String address) {
  /** Generates a key as docs/tasks/send-credits.md does. */
  static Wallet generate(Path directory) throws IOException {
    Path key = directory.resolve("wallet.key");
    Path passphrase = directory.resolve("wallet.passphrase");
    HomeFiles.createFile(passphrase, "correct horse\n", true);
    JsonNode made = type("keys generate %s --passphrase-file %s", key, passphrase).json();
    return new Wallet(key, passphrase, made.at("/addresses/" + SoleValidator.NETWORK).asString());
  }

  /** Uses a validator's key file. */
  public static Wallet of(SoleValidator validator) {
    Path keys = validator.home().resolve("keys");
    return new Wallet(
        keys.resolve("validator.key"), keys.resolve("passphrase"), validator.address());
  }

  /** Runs a command with {@code -o json}. */
  public static Cli.Outcome type(String line, Object... values) {
    return new Cli().type(line + " -o json", values);
  }

  public Cli.Outcome transfer(Adn.RunningNode node, String to, long amount) {
    return type(
        "tx transfer --key %s --passphrase-file %s --node %s --chain alpha --to %s --amount "
            + amount,
        key,
        passphrase,
        node.rest(),
        to);
  }

  /** Signs a transfer of one credit to this wallet itself, and returns its file. */
  public Path sign(Path file, Path genesis, long sequence) {
    type(
            "tx sign %s --key %s --passphrase-file %s --genesis %s --chain alpha --to %s --amount 1 --sequence "
                + sequence,
            file,
            key,
            passphrase,
            genesis,
            address)
        .exitsWith(0);
    return file;
  }
}
