package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.chain.NetworkId;

/**
 * Identifies a generation of a network, such as {@code testnet g1}. Each upgrade starts a new
 * generation.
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
