package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.core.OperatorError;

/** One validator as seen from outside. */
record BenchNode(Path home, String address, NodeHttpClient client) {
  static BenchNode of(Path home, String address, int restPort) {
    return new BenchNode(
        home, address, NodeHttpClient.at(URI.create("http://127.0.0.1:" + restPort)));
  }

  /** An answer; empty while there is none, or the node answers 404. */
  Optional<JsonNode> ask(String path) {
    try {
      return client.find(path);
    } catch (OperatorError silent) {
      return Optional.empty();
    }
  }

  /** The time in the header of a block, once this node has it. */
  Optional<Long> blockTime(String chain, long height, int generation) {
    return ask("/network/" + chain + "/block/" + height + "?generation=" + generation)
        .map(block -> block.path("header").path("time_millis").asLong());
  }

  long height() {
    return ask("/network/alpha/height/latest").map(j -> j.path("height").asLong()).orElse(-1L);
  }
}
