package org.alphadelta.cli.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.KeyNeedJson;
import org.alphadelta.node.api.json.ValidatorApi.OwnKeysJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code adn keys list}: a key file's addresses, or a home's keys and whether each is still needed.
 */
@Command(
    name = "list",
    description =
        "List the keys of a node's home, or the addresses of one key file. If the node runs, also say which validator keys are safe to destroy.",
    footer = {
      "  adn keys list --home node1 -o json",
      "  adn keys list node1/keys/validator.key --passphrase-file node1/keys/passphrase"
    })
@ShowsAddresses
final class KeysList extends AdnCommand {
  @Parameters(arity = "0..1", paramLabel = "FILE", description = "Key file, encrypted or not.")
  private Optional<Path> keyFile = Optional.empty();

  @Option(
      names = "--passphrase-file",
      paramLabel = "FILE",
      description = "File whose first line is the passphrase of an encrypted FILE.")
  private Optional<Path> passphraseFile = Optional.empty();

  @Mixin private final KeysCommand.Addresses addresses = new KeysCommand.Addresses();

  @Option(names = "--home", paramLabel = "DIR", description = "Home directory of the node.")
  private Optional<Path> home = Optional.empty();

  /**
   * One key.
   *
   * @param file empty if the key's file is gone
   * @param safeToDestroy false also if the node could not be asked
   */
  private record Key(
      String name,
      Optional<String> file,
      PublicKey key,
      Address address,
      boolean safeToDestroy,
      List<KeyNeedJson> neededFor) {}

  @Override
  protected int run() throws KeyFileException, ConfigException, IOException {
    if (keyFile.isPresent()) {
      PublicKey key = KeyFile.readPlainOrEncrypted(keyFile.get(), passphraseFile).publicKey();
      print(addresses.toTable(key), addresses.toJson(key));
    } else if (home.isPresent() && passphraseFile.isEmpty() && !addresses.isGiven()) {
      printHomeKeys(HomeFiles.loadConfig(HomeFiles.requireHome(home.get()), context()));
    } else {
      throw OperatorError.usage(
          "Give a key file, or --home without --network and --passphrase-file.");
    }
    return ExitCode.DONE;
  }

  private void printHomeKeys(NodeConfig config) throws KeyFileException, IOException {
    NetworkId network = HomeFiles.readCurrentNetwork(config);
    PublicKey node = HomeFiles.readNodeKey(config).publicKey();
    List<Key> keys = new ArrayList<>();
    keys.add(
        new Key(
            "node",
            Optional.of(config.nodeKeyFile().toString()),
            node,
            new Address(network, node),
            false,
            List.of()));
    Map<PublicKey, Optional<Path>> files = readValidatorKeyFiles(config);
    Map<PublicKey, List<KeyNeedJson>> verdicts = fetchReasonsToKeepKeys(config, files.size() > 1);
    files.forEach(
        (key, file) -> {
          List<KeyNeedJson> needs =
              new ArrayList<>(
                  Json.mapList(
                      verdicts.getOrDefault(key, List.of()),
                      need -> fillInHomePlaceholder(need, config)));
          if (files.size() > 1
              && !config.hasSeparateSigner()
              && !config.home().validatorKeyFiles().readListedKeys().contains(key)) {
            needs.add(
                new KeyNeedJson(
                    "key-list",
                    "validator.pub does not list it; restart the node, which writes that file"));
          }
          keys.add(
              new Key(
                  keys.size() == 1 || config.hasSeparateSigner() ? "validator" : "rotated",
                  file.map(Path::toString),
                  key,
                  new Address(network, key),
                  verdicts.containsKey(key) && needs.isEmpty(),
                  needs));
        });
    print(
        keys.stream().flatMap(key -> formatKey(key, config).stream()).toList(),
        Map.of("keys", keys));
  }

  /**
   * Returns the validator's keys, oldest first. It decrypts each file, to show that it is usable.
   */
  private static Map<PublicKey, Optional<Path>> readValidatorKeyFiles(NodeConfig config)
      throws KeyFileException {
    Map<PublicKey, Optional<Path>> found = new LinkedHashMap<>();
    if (config.hasSeparateSigner()) {
      HomeFiles.readPublicKeys(config)
          .forEach(key -> found.put(key, Optional.of(config.validatorFile())));
      return found;
    }
    ValidatorKeyFiles files = new ValidatorKeyFiles(config.validatorFile());
    files.readPublicKeys().forEach(key -> found.put(key, Optional.empty()));
    Passphrase passphrase = Passphrase.read(config.passphraseFile());
    boolean lacksAll = found.isEmpty() && config.role() == NodeConfig.NodeRole.VALIDATOR;
    for (Path file : lacksAll ? List.of(files.first()) : files.listExistingFiles()) {
      found.put(KeyFile.read(file, passphrase).publicKey(), Optional.of(file));
    }
    return found;
  }

  private Map<PublicKey, List<KeyNeedJson>> fetchReasonsToKeepKeys(
      NodeConfig config, boolean hasRotated) throws IOException {
    Map<PublicKey, List<KeyNeedJson>> verdicts = new HashMap<>();
    try {
      AdminAccess.adminClient(config.home().root(), shell())
          .get("/v1/admin/validators/keys", OwnKeysJson.class)
          .keys()
          .forEach(one -> verdicts.put(one.key(), one.neededFor()));
    } catch (OperatorError unanswered) {
      if (hasRotated) {
        printNote("note: cannot tell which keys are still needed: " + unanswered.getMessage());
      }
    }
    return verdicts;
  }

  private static KeyNeedJson fillInHomePlaceholder(KeyNeedJson need, NodeConfig config) {
    return new KeyNeedJson(
        need.code(), need.sentence().replace(KeyNeedJson.HOME_DIR, ShellWord.quote(config.home())));
  }

  private static List<String> formatKey(Key key, NodeConfig config) {
    boolean isRemote = config.hasSeparateSigner() && key.name().equals("validator");
    String place =
        isRemote
            ? " (at the remote signer)"
            : key.name().equals("rotated") || key.file().isEmpty()
                ? " (" + key.file().orElse("no file") + ")"
                : "";
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
            Locale.ROOT, "%-10s %s %s%s", key.name(), key.key().hex(), key.address(), place));
    key.neededFor()
        .forEach(
            need ->
                lines.add((key.file().isPresent() ? "  keep: " : "  MISSING: ") + need.sentence()));
    if (key.safeToDestroy()) {
      lines.add(
          key.file()
              .map(
                  file ->
                      "  safe to destroy: "
                          + (isRemote
                              ? "the private key, but keep its entry in signer.conf"
                              : file))
              .orElse("  no longer needed"));
    }
    return lines;
  }
}
