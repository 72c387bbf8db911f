package org.alphadelta.chaos.check.verdict;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Quantities;

/** Measures the pause of each upgrade, and the traffic of each machine. It judges nothing. */
final class CostMeter {
  private final Map<String, Result.Traffic> traffic = new HashMap<>();

  void onEvent(Event event) {
    if (event instanceof Event.TrafficCounted e) {
      traffic.merge(
          e.node(),
          new Result.Traffic(e.node(), e.sentBytes(), e.receivedBytes()),
          (sum, more) ->
              new Result.Traffic(
                  e.node(),
                  sum.sentBytes() + more.sentBytes(),
                  sum.receivedBytes() + more.receivedBytes()));
    }
  }

  Result.Costs summarizePausesAndTraffic(RunFacts run) {
    List<Result.Pause> pauses = new ArrayList<>();
    for (ChainName chain : ChainName.values()) {
      measureUpgradePause(chain, run).ifPresent(pauses::add);
    }
    List<Result.Traffic> machines =
        run.roster().nodes().stream()
            .flatMap(node -> Optional.ofNullable(traffic.get(node.name())).stream())
            .toList();
    List<String> sentences = new ArrayList<>();
    if (!pauses.isEmpty()) {
      List<String> parts =
          pauses.stream()
              .map(
                  one ->
                      Durations.formatSeconds(one.millis())
                          + " before "
                          + FindingPhrases.describeChain(one.chain()))
              .toList();
      sentences.add("The chains paused for " + FindingPhrases.formatList(parts) + ".");
    }
    if (!machines.isEmpty()
        && (!pauses.isEmpty() || !run.scenario().deployment().linkDelay().isZero())) {
      sentences.add(
          "In %s, a node sent its peers %s, and received %s."
              .formatted(
                  Durations.formatSeconds(run.millis()),
                  describeMedianAndMax(machines, Result.Traffic::sentBytes),
                  describeMedianAndMax(machines, Result.Traffic::receivedBytes)));
    }
    return new Result.Costs(pauses, machines, sentences);
  }

  /** Returns empty unless an upgrade has created this chain, and the history has both blocks. */
  private static Optional<Result.Pause> measureUpgradePause(ChainName target, RunFacts run) {
    Optional<ChainName> source = target.previous();
    if (source.isEmpty()
        || !run.has(target)
        || !run.has(source.get())
        || run.operations().isRelaunch(target.pair())) {
      return Optional.empty();
    }
    ObservedChain old = run.chain(source.get());
    OptionalLong split = old.upgradeSplitHeight();
    if (split.isEmpty()) {
      return Optional.empty();
    }
    return findBlockTimeMillis(old, split.getAsLong())
        .flatMap(
            last ->
                findBlockTimeMillis(run.chain(target), 1)
                    .map(first -> new Result.Pause(target, first - last)));
  }

  private static Optional<Long> findBlockTimeMillis(ObservedChain chain, long height) {
    return chain.block(height).map(stored -> stored.block().header().timeMillis());
  }

  private static String describeMedianAndMax(
      List<Result.Traffic> machines, ToLongFunction<Result.Traffic> bytes) {
    long[] sorted = machines.stream().mapToLong(bytes).sorted().toArray();
    return "%s (at most %s)"
        .formatted(
            Quantities.formatBytes(sorted[sorted.length / 2]),
            Quantities.formatBytes(sorted[sorted.length - 1]));
  }
}
