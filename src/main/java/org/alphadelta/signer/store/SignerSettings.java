package org.alphadelta.signer.store;

import static com.google.common.base.Preconditions.checkArgument;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigUtil;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.TokenUri;
import org.alphadelta.core.text.Hocon;
import org.alphadelta.signer.SignerMessage;

/**
 * The content of {@code signer.conf}.
 *
 * @param keys oldest first; the first is the validator's identity
 * @param sharedName this signer's name, if it shares its state with others in etcd
 */
public record SignerSettings(
    NetworkId network, List<HeldKey> keys, Optional<SharedName> sharedName) {
  public SignerSettings(NetworkId network, List<HeldKey> keys) {
    this(network, keys, Optional.empty());
  }

  public SignerSettings {
    keys = List.copyOf(keys);
    if (keys.isEmpty() || keys.size() > SignerMessage.MAX_KEYS) {
      throw new IllegalArgumentException("a signer holds 1 to " + SignerMessage.MAX_KEYS + " keys");
    }
  }

  /** Returns the validator's identity, which names its signing states. */
  public ValidatorId identity() {
    return new ValidatorId(keys.getFirst().publicKey());
  }

  public List<PublicKey> publicKeys() {
    return keys.stream().map(HeldKey::publicKey).toList();
  }

  public SignerSettings withKey(HeldKey next) {
    return new SignerSettings(
        network, Stream.concat(keys.stream(), Stream.of(next)).toList(), sharedName);
  }

  public Optional<String> sharedAs() {
    return sharedName.map(SharedName::name);
  }

  public SignerSettings withSharedName(Optional<SharedName> name) {
    return new SignerSettings(network, keys, name);
  }

  /** Fails with exit code 2 if the text is malformed. */
  static SignerSettings parse(Path file, String text) {
    try {
      Config config = Hocon.parse(text, file.toString());
      requireKnownKeys(config, List.of("network", "keys", "shared-as", "shared-id"));
      return new SignerSettings(
          NetworkId.ofLabel(config.getString("network"))
              .orElseThrow(
                  () ->
                      new IllegalArgumentException("network must be one of " + NetworkId.labels())),
          config.getConfigList("keys").stream().map(SignerSettings::parseKey).toList(),
          config.hasPath("shared-as")
              ? Optional.of(
                  new SharedName(
                      config.getString("shared-as"),
                      config.hasPath("shared-id") ? config.getString("shared-id") : ""))
              : Optional.empty());
    } catch (ConfigException | IllegalArgumentException wrong) {
      throw OperatorError.usage(file + " is malformed: " + wrong.getMessage());
    }
  }

  private static void requireKnownKeys(Config config, List<String> known) {
    config
        .root()
        .forEach(
            (name, value) ->
                checkArgument(
                    known.contains(name),
                    "line %s has the unknown key %s. The keys there are %s.",
                    value.origin().lineNumber(),
                    name,
                    String.join(", ", known)));
  }

  private static HeldKey parseKey(Config key) {
    requireKnownKeys(key, List.of("public-key", "file", "passphrase-file", "uri"));
    HeldKey.Source source =
        key.hasPath("file")
            ? new HeldKey.InFile(Path.of(key.getString("file")), findPath(key, "passphrase-file"))
            : new HeldKey.InToken(TokenUri.parse(key.getString("uri"), Path.of("")));
    return new HeldKey(PublicKey.ofHex(key.getString("public-key")), source);
  }

  private static Optional<Path> findPath(Config key, String name) {
    return key.hasPath(name) ? Optional.of(Path.of(key.getString(name))) : Optional.empty();
  }

  String format() {
    return "# The keys of a remote signer, oldest first. Correct a path here if a file has moved.\n"
        + ("network = " + network + "\n")
        + sharedName.map(SignerSettings::format).orElse("")
        + "keys = [\n"
        + keys.stream().map(key -> "  {\n" + format(key) + "  }\n").collect(Collectors.joining())
        + "]\n";
  }

  private static String format(SharedName shared) {
    return ("shared-as = " + ConfigUtil.quoteString(shared.name()) + "\n")
        + (shared.id().isEmpty()
            ? ""
            : "shared-id = " + ConfigUtil.quoteString(shared.id()) + "\n");
  }

  private static String format(HeldKey key) {
    String source =
        switch (key.source()) {
          case HeldKey.InFile(Path file, Optional<Path> passphraseFile) ->
              formatLine("file", file)
                  + passphraseFile.map(path -> formatLine("passphrase-file", path)).orElse("");
          case HeldKey.InToken(TokenUri uri) -> formatLine("uri", uri.formatFull());
        };
    return formatLine("public-key", key.publicKey().hex()) + source;
  }

  private static String formatLine(String name, Object value) {
    return "    " + name + " = " + ConfigUtil.quoteString(value.toString()) + "\n";
  }
}
