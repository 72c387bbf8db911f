package org.alphadelta.chaos.check.verdict;

import java.util.List;
import java.util.stream.Collectors;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.ObservedChain;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.check.consensus.FaultTolerance;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.OperationOutcome;

/** Says in one sentence why a run has its verdict. */
final class VerdictSentence {
  private VerdictSentence() {}

  static String of(Verdict verdict, List<Result.PropertyResult> properties, RunFacts run) {
    List<Result.PropertyResult> deciding =
        properties.stream().filter(property -> property.verdict() == verdict).toList();
    return switch (verdict) {
      case VALID, NOT_CHECKED ->
          describeValid(
              properties.stream().filter(property -> property.checked() > 0).count(), run);
      case UNKNOWN -> reason(deciding.getFirst());
      case INVALID -> describeInvalid(deciding);
    };
  }

  private static String reason(Result.PropertyResult property) {
    return property.findings().getFirst().sentence();
  }

  /** Names too many equivocators even if their fork is the main reason. */
  private static String describeInvalid(List<Result.PropertyResult> violated) {
    Result.PropertyResult first = violated.getFirst();
    List<String> named = first.findings().getFirst().culprits();
    return FindingPhrases.withoutFinalPeriod(reason(first))
        + violated.stream()
            .filter(property -> property.name().equals(FaultTolerance.NAME))
            .filter(property -> !named.containsAll(property.findings().getFirst().culprits()))
            .map(property -> "; " + FindingPhrases.withoutFinalPeriod(reason(property)))
            .collect(Collectors.joining())
        + " (violates "
        + FindingPhrases.formatList(violated.stream().map(Result.PropertyResult::name).toList())
        + ").";
  }

  private static String describeValid(long properties, RunFacts run) {
    long blocks = run.chains().stream().mapToLong(ObservedChain::height).sum();
    int rules = run.scenario().rules().size();
    long fired = run.scenario().rules().stream().mapToLong(run::countFirings).sum();
    String scope =
        blocks == 0
            ? "in the messages that were seen"
            : "for " + FindingPhrases.formatCount(blocks, "block");
    String times = fired == 1 ? "once" : FindingPhrases.formatCount(fired, "time");
    int operations = run.scenario().operations().size();
    // Operations such as a fail-over or a lost disk bring faults of their own.
    String withoutRules =
        operations == 0
            ? "without any attack or fault"
            : "in a scenario of " + FindingPhrases.formatCount(operations, "operation");
    String attacks =
        rules == 0
            ? withoutRules
            : "while " + FindingPhrases.formatCount(rules, "rule") + " acted " + times;
    List<String> undone =
        run.operations().operationResults().stream()
            .map(Result.OperationResult::outcome)
            .filter(outcome -> !outcome.equals(OperationOutcome.DONE.label()))
            .toList();
    return "All %s checked properties held %s, %s.".formatted(properties, scope, attacks)
        + (undone.isEmpty()
            ? ""
            : " Not done: %s of %s (%s)."
                .formatted(
                    undone.size(),
                    FindingPhrases.formatCount(run.scenario().operations().size(), "operation"),
                    undone.stream().distinct().collect(Collectors.joining(", "))));
  }
}
