package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.api.json.ChainApi.BlockJson;
import org.alphadelta.api.json.ChainApi.CommitteeAtJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.JournalApi.EventJson;
import org.alphadelta.api.json.JournalApi.EventsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.NodeApi.StatusJson;
import org.alphadelta.api.json.StateApi.StateValueJson;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Ballot;

/**
 * One node of {@code adn testnet} as seen from outside: its home directory, network and ports.
 * {@link Processes} starts and stops the node's process.
 */
public record Participant(
    String name,
    NetworkId network,
    Optional<Ballot> vote,
    Path home,
    int p2pPort,
    int restPort,
    String address,
    NodeHttpClient node) {
  private static final String HOST = "127.0.0.1";

  public static Participant of(
      String name,
      NetworkId network,
      Optional<Ballot> vote,
      Path home,
      int p2pPort,
      int restPort,
      String address) {
    URI url = URI.create("http://" + HOST + ":" + restPort);
    return new Participant(
        name, network, vote, home, p2pPort, restPort, address, NodeHttpClient.at(url));
  }

  /** Returns the URL of the public port. */
  public String rest() {
    return node.toString();
  }

  /**
   * Returns the validator's address in the given network's format, or "" if the node has no
   * validator key.
   */
  public String address(NetworkId network) {
    return Stream.of(NetworkId.values())
        .filter(written -> address.startsWith(written.addressPrefix() + "1"))
        .map(written -> new Address(network, Address.parse(written, address).key()).toString())
        .findFirst()
        .orElse("");
  }

  /** Returns the address that peers dial. */
  public String peer() {
    return HOST + ":" + p2pPort;
  }

  /**
   * Sends a GET request. Returns empty if the node responds with 404, is not ready or is
   * unreachable.
   *
   * @throws OperatorError for any other error response
   */
  public <T> Optional<T> ask(String path, Class<T> type) {
    try {
      return node.find(path, type);
    } catch (OperatorError failure) {
      if (failure.exitCode() == ExitCode.UNREACHABLE) {
        return Optional.empty();
      }
      throw failure;
    }
  }

  public Optional<StatusJson> status() {
    return ask("/v1/node/status", StatusJson.class);
  }

  /**
   * Sends a GET request and returns the response.
   *
   * @throws MissionFailed if the node responds with 404, is not ready or is unreachable
   */
  public <T> T require(String path, Class<T> type) {
    return ask(path, type)
        .orElseThrow(
            () ->
                new MissionFailed("agreement", name + " did not respond to GET " + rest() + path));
  }

  /** Returns the genesis hashes of the Alpha and Delta chains that the node runs. */
  public PairJson pair() {
    return require("/network/genesis/hash", PairJson.class);
  }

  /**
   * Returns a block of the node's current Alpha or Delta chain. Throws if the node does not have
   * the block.
   */
  public BlockJson block(ChainKind kind, long height) {
    return require("/network/" + kind.label() + "/block/" + height, BlockJson.class);
  }

  /** Returns a block of any chain that the node stores. */
  public Optional<BlockJson> block(Generation generation, ChainKind kind, long height) {
    return ask(path(generation, kind, "block", height), BlockJson.class);
  }

  /** Returns the committee at a height of any chain that the node stores. */
  public Optional<CommitteeAtJson> committee(Generation generation, ChainKind kind, long height) {
    return ask(path(generation, kind, "committee", height), CommitteeAtJson.class);
  }

  /**
   * Returns the committee at a height of the node's current Alpha or Delta chain. Throws if the
   * node does not have that height.
   */
  public CommitteeAtJson committee(ChainKind kind, long height) {
    return require("/network/" + kind.label() + "/committee/" + height, CommitteeAtJson.class);
  }

  private static String path(Generation generation, ChainKind kind, String what, long height) {
    return "/%s/%s/%s/%d?generation=%d"
        .formatted(generation.network().label(), kind.label(), what, height, generation.number());
  }

  /**
   * Reads one entry of Alpha's state over REST: the value under {@code key} in the named mapping.
   * Returns empty if there is no such entry.
   */
  public <T extends StateValueJson> Optional<T> value(String mapping, String key, Class<T> type) {
    return ask("/network/program/credits.alpha/mapping/" + mapping + "/" + key, JsonNode.class)
        .flatMap(json -> Json.readEntry(json.toString(), type).value());
  }

  /** Returns the first 1,000 events of a journal stream, or none if the node does not respond. */
  public List<EventJson> events(String stream) {
    return ask("/v1/journal/streams/" + stream + "/events?from=1&limit=1000", EventsJson.class)
        .map(EventsJson::events)
        .orElse(List.of());
  }

  @Override
  public String toString() {
    return name;
  }
}
