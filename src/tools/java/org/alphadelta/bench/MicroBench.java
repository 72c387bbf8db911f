package org.alphadelta.bench;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code adn bench micro} command, which times individual consensus and ledger operations. */
@Command(
    name = "micro",
    description =
        "Run JMH microbenchmarks and report nanoseconds per operation. It times a consensus step "
            + "and the counting of a vote, with 4 and 100 validators. Per transfer, it times verification, "
            + "mempool admission, execution, the state root update, encoding and decoding.",
    footer = {"  adn bench micro --millis 500"})
final class MicroBench extends Benchmark {
  private static final int MAX_FORKS = 20;
  private static final int MAX_MILLIS = 60_000;

  @Option(
      names = "--millis",
      description =
          "Milliseconds to measure each operation, after an equally long warm-up "
              + "(default: ${DEFAULT-VALUE}).")
  private int millis = 2_000;

  @Option(
      names = "--forks",
      description =
          "Number of fresh JVMs per operation; 0 runs everything in one JVM (default: "
              + "${DEFAULT-VALUE}).")
  private int forks = 1;

  @Override
  void checkOptions() {
    requireWithin("--millis", millis, 1, MAX_MILLIS);
    requireWithin("--forks", forks, 0, MAX_FORKS);
  }

  /** The median, minimum and maximum nanoseconds per operation. */
  record Nanos(BigDecimal ns, BigDecimal least, BigDecimal most) {}

  @Override
  Map<String, Nanos> measure() throws IOException {
    Map<String, Nanos> parts = new LinkedHashMap<>();
    for (JsonNode result : Jmh.run(millis, forks)) {
      String part = result.at("/params/part").asText();
      int times = MicroPart.valueOf(part).prepare().times();
      JsonNode nanos = result.at("/primaryMetric/scorePercentiles");
      Function<String, BigDecimal> percentile =
          key -> Rounded.to(1, nanos.path(key).asDouble() / times);
      parts.put(
          part.toLowerCase(Locale.ROOT),
          new Nanos(percentile.apply("50.0"), percentile.apply("0.0"), percentile.apply("100.0")));
    }
    return parts;
  }
}
