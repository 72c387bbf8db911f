package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code adn bench micro}: what the parts of agreement and of a block cost, without a network. */
@Command(
    name = "micro",
    description = {
      "Measures single parts with JMH, in nanoseconds: a step of the driver and one counted",
      "vote with 4 and with 100 validators; a transfer's signature, its check by the mempool, its",
      "execution, its share of the new state root, and its bytes written and read in a block."
    },
    mixinStandardHelpOptions = true)
final class MicroBench extends Benchmark {
  private static final int MOST_FORKS = 20;
  private static final int MOST_MILLIS = 60_000;

  @Option(
      names = "--millis",
      description =
          "How long to measure each part, after a warm-up of the same length (default:"
              + " ${DEFAULT-VALUE}).")
  private int millis = 2_000;

  @Option(
      names = "--forks",
      description = "Fresh JVMs for each part; 0 runs all in one (default: ${DEFAULT-VALUE}).")
  private int forks = 1;

  @Override
  Optional<String> mistake() {
    return outside("--millis", List.of(millis), 1, MOST_MILLIS)
        .or(() -> outside("--forks", List.of(forks), 0, MOST_FORKS));
  }

  @Override
  ObjectNode measure() throws IOException {
    ObjectNode json = new JsonMapper().createObjectNode();
    for (JsonNode result : Jmh.run(millis, forks)) {
      String part = result.at("/params/part").asText();
      int times = MicroPart.valueOf(part).prepare().times();
      JsonNode nanos = result.at("/primaryMetric/scorePercentiles");
      json.putObject(part.toLowerCase(Locale.ROOT))
          .put("ns", Rounded.to(1, nanos.path("50.0").asDouble() / times))
          .put("least", Rounded.to(1, nanos.path("0.0").asDouble() / times))
          .put("most", Rounded.to(1, nanos.path("100.0").asDouble() / times));
    }
    return json;
  }
}
