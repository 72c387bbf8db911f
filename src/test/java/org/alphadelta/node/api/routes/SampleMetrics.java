package org.alphadelta.node.api.routes;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.api.FakeNode;
import org.alphadelta.node.health.ClusterHealth;
import org.alphadelta.node.health.MachineState;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.node.metrics.SignatureTally;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.protocol.governance.Actors;

/** The metrics of an invented clustered validator, on which every metric has a series. */
public final class SampleMetrics {
  private static final Pattern FAMILY =
      Pattern.compile("# HELP (adn_\\w+) (.*)\n# TYPE \\1 (\\w+)\n\\w+(.*)\n");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

  private SampleMetrics() {}

  public static FakeNode node() {
    FakeNode node = new FakeNode();
    var machine = new ClusterHealth.Machine("m1", MachineState.READY, Optional.empty(), 1);
    node.cluster = Optional.of(new ClusterHealth("m1", List.of(machine), List.of(), List.of()));
    NodeMetrics metrics = node.metrics();
    metrics.disk().setVolumes(Path.of("/"), List.of(Path.of("/")));
    metrics.mempool().registerMempool(ChainKind.ALPHA, 1).set(1);
    new SignatureTally(
            metrics.chains(),
            status(node).pair().orElseThrow().chain(ChainKind.ALPHA),
            key -> false)
        .onHeightStarted(1, Actors.committee(1, 0));
    return node;
  }

  public static Scrape scrape() {
    FakeNode node = node();
    return new Scrape(
        Metrics.render(status(node), node.names(), node.metrics().scrape()).body().utf8());
  }

  private static NodeStatus status(FakeNode node) {
    return node.status().toCompletableFuture().join();
  }

  /** Returns a row of a Markdown table for each of adn's own metrics. */
  public static String rows() {
    return FAMILY
        .matcher(scrape().text())
        .results()
        .map(
            one ->
                "| `"
                    + one.group(1)
                    + "` | "
                    + one.group(3)
                    + " | "
                    + String.join(", ", labels(one.group(4)))
                    + " | "
                    + one.group(2)
                    + ". |\n")
        .collect(Collectors.joining());
  }

  /** Returns the labels of each of adn's own metrics. */
  public static Map<String, List<String>> labelsByName() {
    return FAMILY
        .matcher(scrape().text())
        .results()
        .collect(Collectors.toMap(one -> one.group(1), one -> labels(one.group(4))));
  }

  private static List<String> labels(String series) {
    return LABEL
        .matcher(series)
        .results()
        .map(label -> label.group(1))
        .filter(name -> !name.equals("le"))
        .toList();
  }
}
