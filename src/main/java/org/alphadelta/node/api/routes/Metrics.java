package org.alphadelta.node.api.routes;

import com.google.common.collect.Lists;
import io.prometheus.metrics.config.EscapingScheme;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot;
import io.prometheus.metrics.model.snapshots.InfoSnapshot.InfoDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.Judgement;
import org.alphadelta.node.root.NodePhase;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.root.NodeStatus.ChainProgress;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.ledger.BlockAge;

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
              "Generation of the network: the number of times it has started from a new genesis",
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
              "adn_cluster_machines",
              "Number of machines that are configured for this node's cluster, or 0",
              s -> s.cluster().map(one -> one.machines().size()).orElse(0)),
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
              ChainProgress::quorumMargin),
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

  static Answer render(NodeStatus status, ValidatorNames names, MetricSnapshots recorded) {
    return render(snapshots(status, names, recorded));
  }

  /** Returns the metrics of a node that waits for disk space. */
  static Answer ofFullDisk(long freeBytes) {
    return render(
        MetricSnapshots.of(
            conditionGauge(ConditionCode.DISK_LOW::equals),
            gauge(DISK_FREE.name(), DISK_FREE.help(), (double) freeBytes)));
  }

  private static Answer render(MetricSnapshots snapshots) {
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
    NetworkId network = status.network();
    List<MetricSnapshot> all = Lists.newArrayList(recorded);
    all.add(
        info(
            "adn_build",
            "Build, version and network of this node",
            List.of(
                Labels.of(
                    "build",
                    status.build(),
                    "version",
                    status.version(),
                    "network",
                    network.label()))));
    all.add(
        info(
            "adn_validator_name",
            "Name of each validator that has one, alone and beside its short address",
            nameLabels(network, names)));
    status
        .identity()
        .map(id -> List.of(labels(network, id)))
        .ifPresent(own -> all.addAll(ofValidator(own, status.assessment())));
    all.add(
        gauge(
            "adn_phase",
            "1 for the node's current phase, 0 for the others",
            List.of(NodePhase.values()),
            phase -> Labels.of("phase", phase.label()),
            phase -> phase == status.phase() ? 1 : 0));
    all.add(
        gauge(
            "adn_upgrade_step",
            "1 for the step that the latest upgrade has reached, 0 for the others",
            List.of(UpgradeStep.values()),
            step -> Labels.of("step", step.label()),
            step -> status.upgrade().filter(latest -> latest.step() == step).isPresent() ? 1 : 0));
    all.add(
        conditionGauge(code -> status.conditions().stream().anyMatch(one -> one.code() == code)));
    all.add(
        gauge(
            "adn_readiness_divergent",
            "1 for each Yes voter whose computed genesis differs from an open proposal's",
            status.divergent(),
            voter -> labels(network, voter),
            voter -> 1));
    for (PerNode metric : PER_NODE) {
      all.add(gauge(metric.name(), metric.help(), metric.value().applyAsDouble(status)));
    }
    for (PerChain metric : PER_CHAIN) {
      all.add(
          gauge(metric.name(), metric.help(), status.chains(), Metrics::labels, metric.value()));
    }
    all.add(
        gauge(
            "adn_chain_barred",
            "1 if this validator never signs on the chain again for this reason",
            status.chains().stream()
                .flatMap(
                    chain ->
                        Stream.of(DisabledReason.values())
                            .map(disabled -> Map.entry(chain, disabled)))
                .toList(),
            one -> labels(one.getKey()).add("reason", one.getValue().label()),
            one -> one.getKey().disabled().equals(Optional.of(one.getValue())) ? 1 : 0));
    return new MetricSnapshots(all);
  }

  private static List<MetricSnapshot> ofValidator(List<Labels> own, Assessment now) {
    return List.of(
        info(
            "adn_validator",
            "Identity (first address) of the validator to which this node belongs",
            own),
        verdictGauge(
            "adn_validator_signs",
            "1 if the node has seen recent votes of its validator, 0 if that is silent, or NaN if the node saw no voting. Absent without a duty to sign",
            own.getFirst(),
            now.signs()),
        verdictGauge(
            "adn_machine_can_sign",
            "1 if this machine knows of no obstacle to signing, 0 if it has one, or NaN if its validator is silent for an unknown reason",
            own.getFirst(),
            now.canSign()));
  }

  private static GaugeSnapshot verdictGauge(
      String name, String help, Labels labels, Optional<Judgement> judgement) {
    return gauge(
        name,
        help,
        judgement.stream().toList(),
        any -> labels,
        one ->
            switch (one.verdict()) {
              case YES -> 1;
              case NO -> 0;
              case UNKNOWN -> Double.NaN;
            });
  }

  private static Labels labels(ChainProgress chain) {
    return Labels.of(
        "network", chain.pair().network().label(),
        "generation", Integer.toString(chain.pair().generation()),
        "chain", chain.kind().label(),
        "genesis", chain.genesis().brief());
  }

  private static Labels labels(NetworkId network, ValidatorId validator) {
    return Labels.of("validator", new Address(network, validator.firstKey()).toString());
  }

  /** Other metrics have only the identity, so that their series outlive a new key or name. */
  private static List<Labels> nameLabels(NetworkId network, ValidatorNames known) {
    ValidatorNames unmarked = known.withOwn(List.of());
    return known.names().entrySet().stream()
        .filter(named -> !known.replaced().contains(named.getKey()))
        .map(
            named ->
                labels(network, known.id(named.getKey()))
                    .add("name", named.getValue().text())
                    .add("display", unmarked.format(new Address(network, named.getKey()))))
        .toList();
  }

  private static GaugeSnapshot conditionGauge(Predicate<ConditionCode> isActive) {
    return gauge(
        "adn_condition",
        "1 for each active condition, 0 for the others",
        ConditionCode.codesShownInStatus(),
        code -> Labels.of("code", code.label(), "severity", code.severity().label()),
        code -> isActive.test(code) ? 1 : 0);
  }

  private static InfoSnapshot info(String name, String help, List<Labels> series) {
    InfoSnapshot.Builder info = InfoSnapshot.builder().name(name).help(help);
    series.forEach(
        labels -> info.dataPoint(InfoDataPointSnapshot.builder().labels(labels).build()));
    return info.build();
  }

  private static GaugeSnapshot gauge(String name, String help, double value) {
    return gauge(name, help, List.of(value), only -> Labels.EMPTY, only -> only);
  }

  /** Returns a gauge with one series for each item. */
  private static <T> GaugeSnapshot gauge(
      String name,
      String help,
      Collection<T> items,
      Function<T, Labels> labels,
      ToDoubleFunction<T> value) {
    // The status can briefly list a chain twice, but Prometheus forbids duplicate label sets.
    Map<Labels, Double> points = new LinkedHashMap<>();
    items.forEach(item -> points.put(labels.apply(item), value.applyAsDouble(item)));
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    points.forEach(
        (at, point) ->
            gauge.dataPoint(GaugeDataPointSnapshot.builder().labels(at).value(point).build()));
    return gauge.build();
  }
}
