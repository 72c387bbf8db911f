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
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.actor.node.NodePhase;
import org.alphadelta.actor.node.NodeStatus;
import org.alphadelta.actor.node.NodeStatus.ChainProgress;
import org.alphadelta.actor.node.SeatStatus;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Status;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.ledger.BlockAge;

/**
 * Renders the response of {@code /metrics}: the node's recorded metrics, and gauges that describe
 * its status. The gauges are computed for each request, so none goes stale.
 */
final class Metrics {
  private static final PerNode DISK_FREE =
      new PerNode(
          "adn_disk_free_bytes",
          "Free space on the fullest volume of the node's home",
          NodeStatus::diskFreeBytes);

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
          new PerNode(
              "adn_peers", "Number of connected peers, each counted once", s -> s.peers().size()),
          new PerNode(
              "adn_evidence",
              "Number of stored proofs of validator misbehaviour",
              NodeStatus::evidence),
          DISK_FREE,
          new PerNode(
              "adn_governors",
              "Number of governors in the committee of the next Alpha block",
              s -> s.changes().governors()),
          new PerNode(
              "adn_validator_changes_open",
              "Number of open validator changes",
              s -> s.changes().open()),
          new PerNode(
              "adn_validator_changes_effective",
              "Number of validator changes that have taken effect on the current chains",
              s -> s.changes().effective()),
          new PerNode(
              "adn_validator_change_height",
              "Alpha height at which a scheduled validator change takes effect, or 0",
              s -> s.changes().scheduledHeight()),
          new PerNode(
              "adn_upgrade_activation_height",
              "Alpha height at which a scheduled upgrade takes effect, or 0",
              s ->
                  s.scheduled()
                      .filter(one -> !one.activated())
                      .map(NodeStatus.ScheduledUpgrade::activation)
                      .orElse(0L)),
          new PerNode(
              "adn_upgrade_blocked",
              "1 if an upgrade is blocked and needs the operator",
              s -> s.upgrade().flatMap(NodeStatus.UpgradeProgress::blocked).isPresent() ? 1 : 0));

  private static final List<PerChain> PER_CHAIN =
      List.of(
          new PerChain("adn_height", "Height of the latest executed block", ChainProgress::height),
          new PerChain(
              "adn_block_age_seconds",
              "Age of the latest block by this node's clock, 0 if the chain has none or is over, or NaN if the block is from the future",
              c ->
                  BlockAge.of(c.freshness().ageMillis())
                      .map(age -> age / 1000.0)
                      .orElse(Double.NaN)),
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
              "adn_margin",
              "Number of further validators that may fail, counting only those that sign",
              ChainProgress::margin),
          new PerChain(
              "adn_governors_to_take_over",
              "Number of governors that can approve any validator change or upgrade",
              c -> c.governorBound().takeOver()),
          new PerChain(
              "adn_governors_to_block",
              "Number of governors that can block every vote",
              c -> c.governorBound().block()),
          new PerChain(
              "adn_concluded",
              "1 if the chain has produced its last block",
              c -> c.concluded() ? 1 : 0),
          new PerChain(
              "adn_stalled", "1 if the next block is overdue", c -> c.liveness().stalled() ? 1 : 0),
          new PerChain(
              "adn_missing_validators",
              "Number of validators from which this node receives no messages",
              c -> c.liveness().missing().size()));

  private record PerNode(String name, String help, ToDoubleFunction<NodeStatus> value) {}

  private record PerChain(String name, String help, ToDoubleFunction<ChainProgress> value) {}

  private Metrics() {}

  static Answer text(NodeStatus status, ValidatorNames names, MetricSnapshots recorded) {
    return text(snapshots(status, names, recorded));
  }

  /** Returns the metrics of a node that waits for disk space. */
  static Answer ofFullDisk(long freeBytes) {
    return text(
        MetricSnapshots.of(
            conditions(ConditionCode.DISK_LOW::equals),
            gauge(DISK_FREE.name(), DISK_FREE.help(), (double) freeBytes)));
  }

  private static Answer text(MetricSnapshots snapshots) {
    PrometheusTextFormatWriter writer = PrometheusTextFormatWriter.create();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      writer.write(out, snapshots, EscapingScheme.UNDERSCORE_ESCAPING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the metrics to a buffer", e);
    }
    return Answer.of(Status.OK, writer.getContentType(), Bytes.of(out.toByteArray()));
  }

  private static MetricSnapshots snapshots(
      NodeStatus status, ValidatorNames names, MetricSnapshots recorded) {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    all.metricSnapshot(build(status));
    all.metricSnapshot(names(status.network(), names));
    recorded.forEach(all::metricSnapshot);
    status
        .identity()
        .ifPresent(
            id -> all.metricSnapshot(validator(new Address(status.network(), id.firstKey()))));
    all.metricSnapshot(
        oneOf("adn_phase", "phase", List.of(NodePhase.values()), Optional.of(status.phase()))
            .help("1 for the node's current phase, 0 for the others")
            .build());
    all.metricSnapshot(
        oneOf(
                "adn_upgrade_step",
                "step",
                List.of(UpgradeStep.values()),
                status.upgrade().map(NodeStatus.UpgradeProgress::step))
            .help("1 for the step that the latest upgrade has reached, 0 for the others")
            .build());
    all.metricSnapshot(
        conditions(code -> status.conditions().stream().anyMatch(one -> one.code() == code)));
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

  /** Other metrics have only the identity, so that their series outlive a new key or name. */
  private static InfoSnapshot names(NetworkId network, ValidatorNames known) {
    InfoSnapshot.Builder info =
        InfoSnapshot.builder()
            .name("adn_validator_name")
            .help("Name of each validator that has one, alone and beside its short address");
    ValidatorNames unmarked = known.withOwn(List.of());
    known
        .names()
        .forEach(
            (key, name) -> {
              if (!known.replaced().contains(key)) {
                Labels labels =
                    Labels.of(
                        "validator",
                        new Address(network, known.id(key).firstKey()).toString(),
                        "name",
                        name.text(),
                        "display",
                        unmarked.of(new Address(network, key)));
                info.dataPoint(InfoDataPointSnapshot.builder().labels(labels).build());
              }
            });
    return info.build();
  }

  private static InfoSnapshot validator(Address address) {
    return InfoSnapshot.builder()
        .name("adn_validator")
        .help("Identity (first address) of the validator for which this node signs")
        .dataPoint(
            InfoDataPointSnapshot.builder()
                .labels(Labels.of("validator", address.toString()))
                .build())
        .build();
  }

  /** Starts a gauge that has a series for each state, and is 1 for the current state. */
  private static <T extends Labeled> GaugeSnapshot.Builder oneOf(
      String name, String label, List<T> states, Optional<T> current) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name);
    for (T state : states) {
      gauge.dataPoint(
          point(Labels.of(label, state.label()), current.equals(Optional.of(state)) ? 1 : 0));
    }
    return gauge;
  }

  private static GaugeSnapshot conditions(Predicate<ConditionCode> isActive) {
    GaugeSnapshot.Builder gauge =
        GaugeSnapshot.builder()
            .name("adn_condition")
            .help("1 for each active condition, 0 for the others");
    for (ConditionCode code : ConditionCode.values()) {
      gauge.dataPoint(
          point(
              Labels.of("code", code.label(), "severity", code.severity().label()),
              isActive.test(code) ? 1 : 0));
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
                        Labels.of(
                            "validator",
                            new Address(status.network(), voter.firstKey()).toString()),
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
