package org.alphadelta.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.ShellWord;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.SystemCommand;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.RestServer;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.api.routes.SampleMetrics;
import org.alphadelta.node.metrics.Scrape;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs the shipped rules and dashboards on a real Prometheus that scrapes real validators. */
@NotInMainnetBuild
class MonitoringIT {
  private static final Path DASHBOARDS = Path.of("deploy/grafana/dashboards");
  private static final Pattern LEGEND_LABEL = Pattern.compile("\\{\\{(\\w+)}}");

  @TempDir private Path directory;

  @BeforeAll
  static void needsPrometheus() {
    assumeTrue(Files.isExecutable(Prometheus.SERVER), "Prometheus is not installed");
  }

  @Test
  void promtoolAcceptsTheConfigurationAndTheRulesPassTheirTests() throws IOException {
    String tool = Prometheus.TOOL.toString();
    SystemCommand.run(List.of(tool, "check", "config", Prometheus.SHIPPED + "/prometheus.yml"));
    SystemCommand.run(List.of(tool, "test", "rules", Prometheus.SHIPPED + "/adn.rules.test.yml"));
    lint(SampleMetrics.scrape());
  }

  /**
   * One of four validators never starts, and another is low on disk space. A stand-in serves the
   * metrics of a clustered validator, which only the dashboard for clusters may see.
   */
  @Test
  @Tag("full")
  void alertsFireAndEveryPanelHasData() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("network"), 4, 200);
        HttpServer clustered =
            new RestServer(
                    SampleMetrics.node(), NodeEvents.codecs(), List.of(), RestSettings.STANDARD)
                .bind("127.0.0.1", 0);
        Prometheus prometheus = scraping(network, clustered)) {
      List<LiveMember> all = network.members();
      LiveMember absent = all.getLast();
      network.start(all.get(0));
      network.start(all.get(1), Map.of("ADN_DISK_WARN_BELOW_MIB", "100000000"));
      network.start(all.get(2));

      fires(prometheus, "AdnDiskLow", "instance", instance(all.get(1)));
      fires(prometheus, "AdnNodeDown", "instance", instance(absent));
      fires(prometheus, "AdnValidatorAbsent", "validator", absent.address());
      eventually(() -> recordsItsWork(scrape(all.getFirst()), absent));
      lint(scrape(all.getFirst()));

      String real = String.join("|", all.stream().map(MonitoringIT::instance).toList());
      try (Stream<Path> files = Files.list(DASHBOARDS)) {
        assertThat(files)
            .isNotEmpty()
            .allSatisfy(
                file ->
                    hasData(
                        prometheus,
                        file,
                        file.endsWith("cluster.json") ? clustered.toString() : real));
      }
    }
  }

  private Prometheus scraping(LiveNetwork network, HttpServer more) throws IOException {
    List<String> targets = new ArrayList<>(List.of(more.toString()));
    network.members().forEach(member -> targets.add(instance(member)));
    return Prometheus.start(directory.resolve("prometheus"), targets);
  }

  private static void fires(Prometheus prometheus, String alert, String label, String value) {
    String query =
        "ALERTS{alertstate='firing', alertname='" + alert + "', " + label + "='" + value + "'}";
    eventually(() -> assertThat(prometheus.query(query)).as(query).isNotEmpty());
  }

  /** Every block needs all three running validators, so none of them can miss a height. */
  private static void recordsItsWork(Scrape node, LiveMember absent) {
    assertThat(node.sum("adn_signatures_missed_total", absent.address()))
        .isPositive()
        .isEqualTo(node.sum("adn_signatures_missed_total"));
    assertThat(node.sum("adn_signatures_made_total", absent.address())).isZero();
    assertThat(node.sum("adn_signatures_made_total")).isPositive();
    assertThat(node.sum("adn_peers")).isEqualTo(2);
    assertThat(node.sum("adn_block_rounds_sum"))
        .as("the absent validator's rounds fail")
        .isGreaterThan(node.sum("adn_block_rounds_count"));
    for (String store : List.of("blocks", "consensus-log", "sign-state")) {
      assertThat(node.sum("adn_fsync_duration_seconds_count", store)).as(store).isPositive();
    }
    for (String direction : List.of("sent", "received")) {
      assertThat(node.sum("adn_peer_message_bytes_total", direction, "vote")).isPositive();
    }
  }

  /**
   * Runs each query of a dashboard as Grafana would, and checks the labels that its legend uses.
   */
  private static void hasData(Prometheus prometheus, Path file, String nodes) throws IOException {
    JsonNode dashboard = new JsonMapper().readTree(file.toFile());
    String choice = dashboard.at("/templating/list/1/query").asString();
    assertThat(prometheus.query(choice.replaceAll("label_values\\((.*), instance\\)", "$1")))
        .as(choice)
        .isNotEmpty();
    for (JsonNode target : dashboard.findParents("expr")) {
      String query =
          target
              .path("expr")
              .asString()
              .replace("$node", nodes)
              .replace("$__rate_interval", "2m")
              .replace("$__range", "30m");
      List<String> labels =
          LEGEND_LABEL
              .matcher(target.path("legendFormat").asString())
              .results()
              .map(label -> label.group(1))
              .toList();
      eventually(
          () ->
              assertThat(prometheus.query(query))
                  .as(query)
                  .isNotEmpty()
                  .allMatch(series -> labels.stream().allMatch(series.path("metric")::has)));
    }
  }

  private void lint(Scrape scrape) throws IOException {
    Path file = Files.writeString(directory.resolve("metrics"), scrape.text());
    String command = Prometheus.TOOL + " check metrics < " + ShellWord.quote(file.toString());
    assertThat(SystemCommand.run(List.of("sh", "-c", command))).isEmpty();
  }

  private static Scrape scrape(LiveMember member) throws IOException {
    try (InputStream body =
        URI.create("http://" + instance(member) + "/metrics").toURL().openStream()) {
      return new Scrape(new String(body.readAllBytes(), UTF_8));
    }
  }

  private static String instance(LiveMember member) {
    return "127.0.0.1:" + member.restPort();
  }

  private static void eventually(ThrowingRunnable assertion) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(3))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(assertion);
  }
}
