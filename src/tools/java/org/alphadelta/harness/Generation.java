package org.alphadelta.harness;

import com.fasterxml.jackson.databind.JsonNode;
import org.alphadelta.core.chain.NetworkId;

/** A generation of a network, as nodes name it beside each chain. */
public record Generation(NetworkId network, int number) {
  /** Of a node's document with the fields network and generation. */
  public static Generation of(JsonNode json) {
    return new Generation(
        NetworkId.ofLabel(json.path("network").asText()).orElseThrow(),
        json.path("generation").asInt());
  }

  /** Whether a document with the fields network and generation is about this one. */
  public boolean isOf(JsonNode json) {
    return json.path("network").asText().equals(network.label())
        && json.path("generation").asInt(-1) == number;
  }

  @Override
  public String toString() {
    return network + " g" + number;
  }
}
