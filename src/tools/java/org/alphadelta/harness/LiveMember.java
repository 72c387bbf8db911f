package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.Passphrase;

/**
 * One validator of a real network as seen from outside: home, ports, address. {@link LiveNetwork}
 * has its process.
 */
public record LiveMember(
    String name, Path home, int p2pPort, int restPort, String address, NodeHttpClient node) {
  public static LiveMember of(String name, Path home, int p2pPort, int restPort, String address) {
    return new LiveMember(
        name,
        home,
        p2pPort,
        restPort,
        address,
        NodeHttpClient.at(URI.create("http://127.0.0.1:" + restPort)));
  }

  /** The node's status; empty while it does not answer. */
  public Optional<JsonNode> status() {
    return ask("/v1/node/status");
  }

  /** An answer of the public port; empty while there is none or the node answers 404. */
  public Optional<JsonNode> ask(String path) {
    try {
      return node.find(path);
    } catch (OperatorError silent) {
      return Optional.empty();
    }
  }

  /** The part of a status about one chain. */
  public static Optional<JsonNode> chain(JsonNode status, ChainKind kind) {
    for (JsonNode chain : status.path("chains")) {
      if (chain.path("chain").asText().equals(kind.label())) {
        return Optional.of(chain);
      }
    }
    return Optional.empty();
  }

  /** A chain's height; -1 while the node does not answer or does not have the chain. */
  public long height(ChainKind kind) {
    return status().flatMap(s -> chain(s, kind)).map(c -> c.path("height").asLong(-1)).orElse(-1L);
  }

  /** The height of the newest generation's Alpha; -1 while the node does not answer. */
  public long newestHeight() {
    return ask("/network/alpha/height/latest")
        .map(latest -> latest.path("height").asLong())
        .orElse(-1L);
  }

  /** The step of the newest upgrade, {@code blocked} while it is; empty when there is none. */
  public String upgradeStep() {
    return status().map(s -> s.path("upgrade").path("step").asText("")).orElse("");
  }

  /** Whether both new chains run, and both old ones are closed. */
  public boolean hasUpgraded() {
    return upgradeStep().equals("completed") && has("succession", "source-closed");
  }

  /** Returns whether a journal stream has an event whose manifest contains this text. */
  public boolean has(String stream, String event) {
    return events(stream).anyMatch(one -> one.path("manifest").asText().contains(event));
  }

  /** Returns the first 500 events of a journal stream, or none while the node does not respond. */
  public Stream<JsonNode> events(String stream) {
    return ask("/v1/journal/streams/" + stream + "/events?from=1&limit=500").stream()
        .flatMap(page -> page.path("events").valueStream());
  }

  /** The admin port that the running node has chosen. */
  public int adminPort() {
    return admin().path("port").asInt();
  }

  /** What the running node wrote about its admin port. */
  JsonNode admin() {
    try {
      return new JsonMapper().readTree(home.resolve("run").resolve("admin.json").toFile());
    } catch (IOException e) {
      throw new UncheckedIOException("the admin port of " + name, e);
    }
  }

  public PublicKey key() {
    return Stream.of(NetworkId.values())
        .filter(network -> address.startsWith(network.addressPrefix() + "1"))
        .map(network -> Address.parse(network, address).key())
        .findFirst()
        .orElseThrow();
  }

  public KeyPair validatorKeys() {
    return keys("validator.key");
  }

  public KeyPair nodeKeys() {
    return keys("node.key");
  }

  private KeyPair keys(String file) {
    try {
      Path keys = home.resolve("keys");
      return KeyFile.read(keys.resolve(file), Passphrase.read(keys.resolve("passphrase")));
    } catch (KeyFileException e) {
      throw new IllegalStateException("the keys of " + home, e);
    }
  }
}
