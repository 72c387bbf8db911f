package org.alphadelta.chaos.search;

import static org.alphadelta.chaos.search.Reductions.withoutNode;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.Span;

/** The {@link Reductions} of a scenario's operations. */
final class OperationReductions {
  private OperationReductions() {}

  /** Removes the operations that had not begun when the run failed. */
  static Scenario withoutUnstartedOperations(Failure failure) {
    Scenario scenario = failure.scenario();
    while (scenario.operations().size() > Math.max(1, failure.operations())) {
      scenario = withoutOperationAt(scenario, scenario.operations().size());
    }
    return scenario;
  }

  /** Removes one operation, the last first, because it may need the earlier ones. */
  static List<Scenario> candidatesWithoutOneOperation(Failure failure) {
    return IntStream.iterate(failure.scenario().operations().size(), n -> n > 0, n -> n - 1)
        .boxed()
        .flatMap(n -> removalCandidates(failure.scenario(), n))
        .filter(Scenario::hasOperations)
        .toList();
  }

  private static Scenario withoutOperationAt(Scenario scenario, int number) {
    return ScenarioDraft.of(
        scenario,
        d -> {
          d.operations = withoutExpectations(d.operations);
          OperationCall gone = d.operations.remove(number - 1);
          d.rules =
              d.rules.stream()
                  .flatMap(rule -> renumberOperations(rule, number, d).stream())
                  .toList();
          if (gone.newlyStartedNodes().contains(gone.node())) {
            Deployment was = d.deployment;
            d.deployment =
                was.with(
                    was.startsAs(),
                    was.relays(),
                    was.tokens(),
                    withoutNode(was.pruned(), gone.node()));
          }
        });
  }

  /** A scenario that has been changed may rightly have other outcomes. */
  private static List<OperationCall> withoutExpectations(List<OperationCall> operations) {
    return new ArrayList<>(
        operations.stream().map(one -> new OperationCall(one.type(), one.arguments())).toList());
  }

  private static Optional<Rule> renumberOperations(Rule rule, int gone, ScenarioDraft d) {
    if (rule.during().isEmpty()) {
      return Optional.of(rule);
    }
    Span span = rule.during().get();
    long first = span.first() - (span.first() > gone ? 1 : 0);
    long last = Math.min(d.operations.size(), span.last() - (span.last() >= gone ? 1 : 0));
    return first > last
        ? Optional.empty()
        : Optional.of(new RuleDraft(rule).during(new Span(first, last)).build());
  }

  /** Removes an operation alone, and then together with the later one that completes it. */
  private static Stream<Scenario> removalCandidates(Scenario scenario, int number) {
    OperationCall first = scenario.operations().get(number - 1);
    return Stream.concat(
            Stream.of(scenario),
            IntStream.range(number, scenario.operations().size())
                .filter(i -> completes(scenario.operations().get(i), first))
                .limit(1)
                .mapToObj(i -> withoutOperationAt(scenario, i + 1)))
        .map(rest -> withoutOperationAt(rest, number));
  }

  private static boolean completes(OperationCall later, OperationCall first) {
    return (first.runsUntilSettle() && later.is("settle"))
        || (first.is("propose") && later.is("activate"))
        || (first.is("stop") && later.is("start") && later.node().equals(first.node()));
  }

  /** Leaves one optional argument of one operation out. */
  static List<Scenario> candidatesWithoutOneArgument(Failure failure) {
    List<OperationCall> operations = failure.scenario().operations();
    return IntStream.range(0, operations.size())
        .boxed()
        .flatMap(
            i ->
                candidatesWithoutOneArgument(operations.get(i))
                    .map(
                        plain ->
                            ScenarioDraft.of(
                                failure.scenario(),
                                d -> {
                                  d.operations = withoutExpectations(operations);
                                  d.operations.set(i, plain);
                                })))
        .toList();
  }

  private static Stream<OperationCall> candidatesWithoutOneArgument(OperationCall operation) {
    var given = operation.arguments().values();
    return operation.type().parameters().stream()
        .filter(one -> !one.required() && given.containsKey(one.name()))
        .map(
            one ->
                new OperationCall(
                    operation.type(),
                    new Arguments(Maps.filterKeys(given, key -> !key.equals(one.name())))));
  }
}
