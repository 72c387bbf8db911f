package org.alphadelta.chaos.search;

import static org.alphadelta.chaos.search.Reductions.except;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Span;

/** The {@link Reductions} that only a life has. */
final class LifeReductions {
  private LifeReductions() {}

  /** Removes the operations that had not begun when the run failed. */
  static Scenario cut(Failure failure) {
    Scenario scenario = failure.scenario();
    while (scenario.life().size() > Math.max(1, failure.operations())) {
      scenario = without(scenario, scenario.life().size());
    }
    return scenario;
  }

  /** Removes one operation, the last first, because it may need the earlier ones. */
  static List<Scenario> withoutOperation(Failure failure) {
    return IntStream.iterate(failure.scenario().life().size(), n -> n > 0, n -> n - 1)
        .mapToObj(n -> without(failure.scenario(), n))
        .filter(Scenario::isLife)
        .toList();
  }

  private static Scenario without(Scenario scenario, int number) {
    return ScenarioDraft.of(
        scenario,
        d -> {
          d.life = new ArrayList<>(d.life);
          Operation gone = d.life.remove(number - 1);
          d.rules = d.rules.stream().flatMap(rule -> renumbered(rule, number, d).stream()).toList();
          if (gone.kind() == Operation.Kind.JOIN) {
            deploy(d, d.deployment.tokens(), except(d.deployment.pruned(), gone.node()));
          }
        });
  }

  private static Optional<Rule> renumbered(Rule rule, int gone, ScenarioDraft d) {
    if (rule.during().isEmpty()) {
      return Optional.of(rule);
    }
    Span span = rule.during().get();
    long first = span.first() - (span.first() > gone ? 1 : 0);
    long last = Math.min(d.life.size(), span.last() - (span.last() >= gone ? 1 : 0));
    return first > last
        ? Optional.empty()
        : Optional.of(new RuleDraft(rule).during(new Span(first, last)).build());
  }

  /** Removes the clusters, the tokens, the remote signers or the pruning. */
  static List<Scenario> plainer(Failure failure) {
    return Stream.<Consumer<ScenarioDraft>>of(
            d -> d.network = d.network.with(List.of(), d.network.signers()),
            d -> deploy(d, List.of(), d.deployment.pruned()),
            d -> d.network = d.network.with(d.network.clustered(), Scenario.Signers.NONE),
            d -> deploy(d, d.deployment.tokens(), List.of()))
        .map(change -> ScenarioDraft.of(failure.scenario(), change))
        .toList();
  }

  private static void deploy(ScenarioDraft d, List<String> tokens, List<String> pruned) {
    d.deployment =
        d.deployment.with(d.deployment.startsAs(), d.deployment.relays(), tokens, pruned);
  }
}
