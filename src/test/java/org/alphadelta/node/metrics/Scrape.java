package org.alphadelta.node.metrics;

import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import java.util.List;
import java.util.stream.Stream;

/** The response of {@code /metrics}. */
public record Scrape(String text) {
  public static Scrape of(NodeMetrics metrics) {
    return new Scrape(PrometheusTextFormatWriter.create().toDebugString(metrics.scrape()));
  }

  /** Returns the lines of the series that have this name and all these label values. */
  public List<String> series(String name, Object... labelValues) {
    return text.lines()
        .filter(line -> line.startsWith(name + "{") || line.startsWith(name + " "))
        .filter(line -> Stream.of(labelValues).allMatch(one -> line.contains("=\"" + one + "\"")))
        .toList();
  }

  /** Adds up the values of those series. */
  public double sum(String name, Object... labelValues) {
    return series(name, labelValues).stream()
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }
}
