package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.node.api.json.ChainApi.HeadJson;
import org.alphadelta.node.api.json.JournalApi.EventJson;
import org.alphadelta.node.api.json.JournalApi.EventsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi.ChainStatusJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.api.json.NodeApi.UpgradeJson;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.storage.disk.HomeLayout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One validator of a {@link LiveNetwork} as seen from outside: its home directory, ports and
 * address.
 */
public record LiveMember(
    String name, Path home, int p2pPort, int restPort, String address, NodeHttpClient node) {
  public static LiveMember of(String name, Path home, int p2pPort, int restPort, String address) {
    NodeHttpClient node = NodeHttpClient.at(URI.create("http://127.0.0.1:" + restPort));
    return new LiveMember(name, home, p2pPort, restPort, address, node);
  }

  /** Returns the node of an existing home, with the ports of its configuration and no address. */
  public static LiveMember in(Path path) {
    HomeLayout home = new HomeLayout(path);
    return of(
        String.valueOf(path.getFileName()),
        path,
        ConfigLoader.readOneOrDefault(home, Map.of(), ConfigKeys.P2P_PORT),
        ConfigLoader.readOneOrDefault(home, Map.of(), ConfigKeys.REST_PORT),
        "");
  }

  /** Returns the node's status, or empty if it does not respond. */
  public Optional<StatusJson> status() {
    return ask("/v1/node/status", StatusJson.class);
  }

  /**
   * Sends a GET request to the public port. Returns empty if the node is down or responds with an
   * error.
   */
  public Optional<JsonNode> ask(String path) {
    try {
      return node.getIfFound(path);
    } catch (OperatorError silent) {
      return Optional.empty();
    }
  }

  /** Reads the response of {@link #ask(String)} as a record. */
  public <T> Optional<T> ask(String path, Class<T> type) {
    return ask(path).map(json -> Json.read(json, type));
  }

  /** Returns the first chain of this kind (Alpha or Delta) that a node's status lists. */
  public static Optional<ChainStatusJson> chain(StatusJson status, ChainKind kind) {
    return status.chains().stream().filter(chain -> chain.chain() == kind).findFirst();
  }

  /** Returns a chain's height, or -1 if the node does not respond or does not have the chain. */
  public long height(ChainKind kind) {
    return status().flatMap(s -> chain(s, kind)).map(ChainStatusJson::height).orElse(-1L);
  }

  /**
   * Returns the height of the node's newest Alpha chain, which after an upgrade is the new chain.
   * Returns -1 if the node does not respond.
   */
  public long newestHeight() {
    return ask("/network/alpha/height/latest", HeadJson.class).map(HeadJson::height).orElse(-1L);
  }

  /**
   * Returns the name of the step that the node's latest upgrade has reached, such as {@code
   * completed} or {@code blocked}. Returns "" if there is no upgrade.
   */
  public String upgradeStep() {
    return status().flatMap(StatusJson::upgrade).map(UpgradeJson::step).orElse("");
  }

  /**
   * Returns whether the node has completed an upgrade: it runs the new Alpha and Delta chains and
   * has closed the old chains.
   */
  public boolean hasUpgraded() {
    return upgradeStep().equals("completed") && has("succession", "source-closed");
  }

  /**
   * Returns whether a stream of the node's event journal has an event whose type name contains
   * {@code event}.
   */
  public boolean has(String stream, String event) {
    return events(stream).anyMatch(one -> one.manifest().contains(event));
  }

  /** Returns the first 500 events of a journal stream, or none while the node does not respond. */
  public Stream<EventJson> events(String stream) {
    return ask("/v1/journal/streams/" + stream + "/events?from=1&limit=500", EventsJson.class)
        .stream()
        .flatMap(page -> page.events().stream());
  }

  /** Returns the host and port of each peer of the running node. Only its admin port has them. */
  public List<String> peerAddresses() {
    return adminClient().get("/v1/admin/peers").findValuesAsString("address");
  }

  public NodeHttpClient adminClient() {
    return NodeHttpClient.forAdminPort(adminPort(), readAdminFile().path("token").asString(""));
  }

  /** Returns the admin port that the running node has chosen. */
  public int adminPort() {
    return readAdminFile().path("port").asInt(0);
  }

  /** Reads the file in which the running node publishes its admin port and token. */
  JsonNode readAdminFile() {
    try {
      return JsonMapper.shared()
          .readTree(Files.readString(home.resolve("run").resolve("admin.json")));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the admin port of " + name, e);
    }
  }

  /** Returns this validator as the text output and the log of other nodes show it. */
  public String label() {
    return name + " (" + Address.ofAnyNetwork(address).orElseThrow().brief() + ")";
  }

  public PublicKey key() {
    return Address.ofAnyNetwork(address).orElseThrow().key();
  }

  public KeyPair validatorKeys() {
    return readKeys("validator.key");
  }

  public KeyPair nodeKeys() {
    return readKeys("node.key");
  }

  private KeyPair readKeys(String file) {
    try {
      Path keys = home.resolve("keys");
      return KeyFile.read(keys.resolve(file), Passphrase.read(keys.resolve("passphrase")));
    } catch (KeyFileException e) {
      throw new IllegalStateException("cannot read the keys of " + home, e);
    }
  }
}
