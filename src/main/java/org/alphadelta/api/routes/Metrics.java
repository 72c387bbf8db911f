package org.alphadelta.api.routes;

import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.alphadelta.actor.node.NodePhase;
import org.alphadelta.actor.node.NodeStatus;
import org.alphadelta.actor.node.NodeStatus.ChainProgress;
import org.alphadelta.actor.node.SeatStatus;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Status;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.Address;

/**
 * Renders a node's status in the Prometheus text format. The values are computed for each request,
 * so there is no registry and no value goes stale.
 */
final class Metrics {
  private static final List<PerNode> PER_NODE =
      List.of(
          new PerNode(
              "adn_generation",
              "Generation of the network: the number of times it has restarted from a new genesis",
              NodeStatus::generation),
          new PerNode(
              "adn_genesis_verified",
              "1 if the node has accepted a genesis",
              s -> s.genesis().verified() ? 1 : 0),
          new PerNode(
              "adn_genesis_attestations",
              "Number of trusted (pinned) governors that have attested the genesis",
              s -> s.genesis().have()),
          new PerNode(
              "adn_genesis_attestations_needed",
              "Number of attestations needed to accept a genesis (67% of the pinned governors)",
              s -> s.genesis().needed()),
          new PerNode("adn_peers", "Number of connected peers", s -> s.peers().size()),
          new PerNode(
              "adn_evidence",
              "Number of stored proofs of validator misbehaviour",
              NodeStatus::evidence),
          new PerNode(
              "adn_disk_free_bytes",
              "Free space on the disk of the node's home directory",
              NodeStatus::diskFreeBytes),
          new PerNode(
              "adn_warnings",
              "Number of conditions in the node's status",
              s -> s.conditions().size()),
          new PerNode(
              "adn_upgrade_blocked",
              "1 if an upgrade is blocked and needs the operator",
              s -> s.upgrade().flatMap(NodeStatus.UpgradeProgress::blocked).isPresent() ? 1 : 0));

  private static final List<PerChain> PER_CHAIN =
      List.of(
          new PerChain("adn_height", "Height of the latest executed block", ChainProgress::height),
          new PerChain("adn_round", "Current consensus round", ChainProgress::round),
          new PerChain(
              "adn_signed_height",
              "Height of the latest block whose certificate contains this node's signature",
              ChainProgress::signedHeight),
          new PerChain(
              "adn_committee_size",
              "Number of validators of the next block",
              ChainProgress::committeeSize),
          new PerChain(
              "adn_tolerates",
              "Number of Byzantine validators that consensus tolerates",
              ChainProgress::tolerates),
          new PerChain(
              "adn_concluded",
              "1 if the chain has produced its last block",
              c -> c.concluded() ? 1 : 0),
          new PerChain(
              "adn_stalled",
              "1 if blocks are overdue or too few validators are reachable",
              c -> c.liveness().stalled() ? 1 : 0),
          new PerChain(
              "adn_missing_validators",
              "Number of validators from which this node receives no messages",
              c -> c.liveness().missing().size()));

  private record PerNode(String name, String help, ToDoubleFunction<NodeStatus> value) {}

  private record PerChain(String name, String help, ToDoubleFunction<ChainProgress> value) {}

  private Metrics() {}

  static Answer text(NodeStatus status) {
    PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      writer.write(out, snapshots(status), EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the metrics to a buffer", e);
    }
    return Answer.of(Status.OK, writer.getContentType(), Bytes.of(out.toByteArray()));
  }

  static MetricSnapshots snapshots(NodeStatus status) {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    all.metricSnapshot(build(status));
    all.metricSnapshot(phase(status));
    all.metricSnapshot(divergent(status));
    for (PerNode metric : PER_NODE) {
      all.metricSnapshot(gauge(metric.name(), metric.help(), metric.value().applyAsDouble(status)));
    }
    chains(status, all);
    status.seat().ifPresent(seat -> seat(seat, all));
    return all.build();
  }

  private static void seat(SeatStatus seat, MetricSnapshots.Builder all) {
    all.metricSnapshot(
        gauge(
            "adn_seat_epoch",
            "Number of times the seat (the right to sign) was acquired or released",
            seat.epoch()));
    all.metricSnapshot(
        gauge("adn_seat_held", "1 if this machine signs for the validator", seat.held() ? 1 : 0));
    all.metricSnapshot(
        CounterSnapshot.builder()
            .name("adn_seat_takeovers")
            .help("Number of times this process acquired the right to sign")
            .dataPoint(CounterDataPointSnapshot.builder().value(seat.takeovers()).build())
            .build());
    all.metricSnapshot(
        gauge(
            "adn_database_in_order",
            "1 if the validator's database responds and allows signing",
            seat.trouble().isEmpty() ? 1 : 0));
    all.metricSnapshot(
        gauge(
            "adn_database_answer_seconds",
            "Latency of the latest database request",
            seat.answerMillis() / 1000.0));
    all.metricSnapshot(
        gauge(
            "adn_database_machines",
            "Number of the validator's machines that are running",
            seat.machines()));
  }

  private static void chains(NodeStatus status, MetricSnapshots.Builder all) {
    for (PerChain metric : PER_CHAIN) {
      // The status can briefly list a chain twice, but Prometheus forbids duplicate label sets.
      Map<Labels, Double> points = new LinkedHashMap<>();
      status.chains().forEach(c -> points.put(labels(c), metric.value().applyAsDouble(c)));
      GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(metric.name()).help(metric.help());
      points.forEach((labels, value) -> gauge.dataPoint(point(labels, value)));
      all.metricSnapshot(gauge.build());
    }
  }

  private static Labels labels(ChainProgress chain) {
    return Labels.of(
        "network", chain.pair().network().label(),
        "generation", Integer.toString(chain.pair().generation()),
        "chain", chain.kind().label(),
        "genesis", chain.genesis().brief());
  }

  private static InfoSnapshot build(NodeStatus status) {
    return InfoSnapshot.builder()
        .name("adn_build")
        .help("Build, version and network of this node")
        .dataPoint(
            InfoDataPointSnapshot.builder()
                .labels(
                    Labels.of(
                        "build", status.build(),
                        "version", status.version(),
                        "network", status.network().label()))
                .build())
        .build();
  }

  private static GaugeSnapshot phase(NodeStatus status) {
    GaugeSnapshot.Builder gauge =
        GaugeSnapshot.builder()
            .name("adn_phase")
            .help("1 for the node's current phase, 0 for the others");
    for (NodePhase phase : NodePhase.values()) {
      gauge.dataPoint(point(Labels.of("phase", phase.label()), phase == status.phase() ? 1 : 0));
    }
    return gauge.build();
  }

  private static GaugeSnapshot divergent(NodeStatus status) {
    GaugeSnapshot.Builder gauge =
        GaugeSnapshot.builder()
            .name("adn_readiness_divergent")
            .help("1 for each Yes voter whose computed genesis differs from an open proposal's");
    status
        .divergent()
        .forEach(
            voter ->
                gauge.dataPoint(
                    point(
                        Labels.of("validator", new Address(status.network(), voter).toString()),
                        1)));
    return gauge.build();
  }

  private static GaugeSnapshot gauge(String name, String help, double value) {
    return GaugeSnapshot.builder()
        .name(name)
        .help(help)
        .dataPoint(point(Labels.EMPTY, value))
        .build();
  }

  private static GaugeDataPointSnapshot point(Labels labels, double value) {
    return GaugeDataPointSnapshot.builder().labels(labels).value(value).build();
  }
}
