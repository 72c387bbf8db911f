package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.chain.NetworkId;

/**
 * A network and its generation number, such as {@code testnet g1}. The number counts how often an
 * upgrade has replaced the network's genesis, starting from 0.
 */
public record Generation(NetworkId network, int number) {

  /** Reads the keys {@code network} and {@code generation} of a JSON object. */
  public static Generation of(JsonNode json) {
    record Keys(NetworkId network, int generation) {}
    Keys keys = Json.read(json, Keys.class);
    return new Generation(keys.network(), keys.generation());
  }

  @Override
  public String toString() {
    return network + " g" + number;
  }
}
