package org.alphadelta.chaos.nodes;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.MissionFailed;

/** The lines of one response of {@code /metrics}. */
public record Scrape(List<String> lines) {
  public static Scrape of(LiveMember node) {
    Bytes text =
        node.node()
            .getBytesIfFound("/metrics")
            .orElseThrow(() -> new MissionFailed("it has no metrics"));
    return new Scrape(new String(text.toArray(), StandardCharsets.UTF_8).lines().toList());
  }

  /** Sums up the series of a metric that have these label values. Seconds become milliseconds. */
  public long sum(String name, String... labels) {
    double sum =
        lines.stream()
            .filter(line -> line.startsWith(name) && "{ ".indexOf(line.charAt(name.length())) >= 0)
            .filter(line -> Stream.of(labels).allMatch(label -> line.contains("=\"" + label + '"')))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .sum();
    return Math.round(name.matches(".*_seconds(_sum)?") ? 1_000 * sum : sum);
  }
}
