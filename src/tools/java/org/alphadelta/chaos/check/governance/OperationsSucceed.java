package org.alphadelta.chaos.check.governance;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.check.FindingPhrases;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.OperationFacts;
import org.alphadelta.chaos.check.Property;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;

/**
 * Judges the operations of a scenario, as three properties. That an outcome follows from the rules
 * is safety. That the joins succeed, and that all other operations do, is liveness, for which the
 * operators have their own deadlines.
 */
public final class OperationsSucceed extends NamedProperty {
  private enum Scope {
    RULES,
    JOINS,
    OTHERS
  }

  private final Scope scope;

  private OperationsSucceed(Scope scope, String name, String description) {
    super(scope == Scope.RULES ? Kind.SAFETY : Kind.LIVENESS, name, description);
    this.scope = scope;
  }

  public static Property forRuleCompliance() {
    return new OperationsSucceed(
        Scope.RULES,
        "operations-follow-rules",
        "An operation of a scenario is refused exactly if the rules give a reason, and otherwise has its effect. Every inspection succeeds.");
  }

  public static Property forNonJoinOperations() {
    return new OperationsSucceed(
        Scope.OTHERS,
        "operations-succeed",
        "No operation of a scenario fails. If a fault is still on, or too many validators are faulty or stopped, a failed operation makes the verdict unknown.");
  }

  public static Property forJoinOperations() {
    return new OperationsSucceed(
        Scope.JOINS,
        "joiner-gets-in",
        "The node of a 'join' reaches the true chains and follows them. If a retired quorum lies, it may need a recent pin.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    switch (event) {
      case Event.Inspected(String node, String check, boolean ok, String detail)
          when scope == Scope.RULES && !run.hadDiskDamage(node) -> {
        findings.checked();
        if (!ok) {
          findings.violation(
              "The check "
                  + check
                  + " failed on "
                  + node
                  + ": "
                  + FindingPhrases.withoutFinalPeriod(detail)
                  + ".",
              node);
        }
      }
      case Event.OperationEnded ended -> {
        OperationCall operation = run.scenario().operations().get(ended.number() - 1);
        Scope own = operation.hasRequest(Request.Join.class) ? Scope.JOINS : Scope.OTHERS;
        if (scope == Scope.RULES || scope == own) {
          findings.checked();
          if ((scope == Scope.RULES) == isDecidedByRules(ended.outcome())) {
            checkOutcome(operation, ended, run, findings);
          }
        }
      }
      default -> {}
    }
  }

  private static boolean isDecidedByRules(OperationOutcome outcome) {
    return switch (outcome) {
      case DONE, REFUSED, LAPSED, REJECTED -> true;
      case SKIPPED, STALLED, MISTAKEN, FAILED, EXPIRED -> false;
    };
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    List<Result.OperationResult> all = run.operations().operationResults();
    if (scope == Scope.OTHERS
        && !all.isEmpty()
        && all.stream().allMatch(one -> one.outcome().equals(OperationOutcome.SKIPPED.label()))) {
      findings.unknown("Every operation was skipped, so the scenario has tested none.");
    }
  }

  /** {@link GovernanceRules} judges the decision on an upgrade. */
  private static void checkOutcome(
      OperationCall operation,
      Event.OperationEnded ended,
      RunFacts run,
      PropertyFindings findings) {
    OperationFacts operations = run.operations();
    RefusalGrounds grounds = new RefusalGrounds(operation, run);
    String subject = "Operation %s (%s) ".formatted(ended.number(), operation.describe());
    String reason = ": " + FindingPhrases.withoutFinalPeriod(ended.reason());
    boolean overtaken =
        operations
            .alphaAtOperationStart()
            .changesCommittee(operations.operationStartHeight(), Long.MAX_VALUE);
    switch (ended.outcome()) {
      case SKIPPED, STALLED -> {
        if (!wasImpossible(operation, ended.outcome(), operations)) {
          findings.unknown(
              subject
                  + "was given up by the runner, although the history allows it"
                  + reason
                  + ".");
        }
      }
      case MISTAKEN ->
          findings.unknown(
              subject
                  + "met a mistake of the scenario file or the runner, not of a node"
                  + reason
                  + ".");
      case FAILED ->
          findings.reportViolationUnlessExcused(
              findLackOfQuorum(operations),
              subject + "failed" + reason,
              listNeededNodes(operation, ended, operations));
      case DONE -> {
        grounds
            .findMandatoryReason()
            .ifPresent(why -> findings.violation(subject + "was accepted, although " + why + "."));
        if (!producedRequestedCommittee(operation, ended, operations)) {
          findings.violation(subject + "has led to another committee than it asked for.");
        }
      }
      case REFUSED -> {
        if (!grounds.allowsRefusalBy(ended.node().orElse(""))) {
          findings.reportViolationUnlessExcused(
              findFaultyNodeExcuse(ended.node().stream(), operations),
              subject + "was refused without a true reason" + reason,
              ended.node().stream().toArray(String[]::new));
        }
      }
      case LAPSED, REJECTED -> {
        if (ended.proposal().isEmpty()
            && !(overtaken && ended.outcome() == OperationOutcome.LAPSED)) {
          findings.violation(subject + "ended against the votes" + reason + ".");
        }
      }
      case EXPIRED -> {
        if (!grounds.allowsExpiry()) {
          findings.reportViolationUnlessExcused(
              findLackOfQuorum(operations).or(grounds::findShortVotingPeriodExcuse),
              subject + "expired, although its voters ran" + reason,
              listNeededNodes(operation, ended, operations));
        }
      }
    }
  }

  private static boolean wasImpossible(
      OperationCall operation, OperationOutcome outcome, OperationFacts operations) {
    Stage before = operations.stageBeforeOperation();
    if (outcome == OperationOutcome.SKIPPED) {
      // The proposal of a stalled operation may be open, but it has no votes.
      return operation.is("activate")
          ? before.proposed().stream().noneMatch(one -> before.hasGovernorSupermajority(one.yes()))
          : operation.findObstacle(before).isPresent();
    }
    return Stream.of(before, operations.stage())
        .anyMatch(
            stage ->
                !operations.hasRunningHonestQuorum(stage.pair(), stage)
                    || !operations.hasRunningHonestQuorum(stage.pairOf(operation.node()), stage));
  }

  private static boolean producedRequestedCommittee(
      OperationCall operation, Event.OperationEnded ended, OperationFacts operations) {
    Stage before = operations.stageBeforeOperation();
    Scenario.Network now = operations.stage().committee();
    Optional<Request.Upgrade> decided = operation.upgrade().filter(Request.Upgrade::awaitsDecision);
    if (decided.isPresent() && ended.proposal().isPresent()) {
      return Set.copyOf(now.members())
          .equals(
              Sets.union(
                  Set.copyOf(before.membersKeptByUpgrade(decided.get())),
                  Set.copyOf(operation.newcomers())));
    }
    return operation.change().map(change -> change.applyTo(before.committee())).stream()
        .allMatch(
            asked ->
                Set.copyOf(asked.governors()).equals(Set.copyOf(now.governors()))
                    && Set.copyOf(asked.validators()).equals(Set.copyOf(now.validators())));
  }

  private static Optional<String> findLackOfQuorum(OperationFacts operations) {
    return operations.hasRunningHonestQuorum(operations.stage().pair(), operations.stage())
            && !upgradeNeedsFaultyValidators(operations)
        ? Optional.empty()
        : Optional.of("too many validators were faulty or stopped");
  }

  /** Returns the nodes that must owe progress for a failure to count. */
  private static String[] listNeededNodes(
      OperationCall operation, Event.OperationEnded ended, OperationFacts operations) {
    return Stream.of(
            List.of(operation.node()),
            operation.newlyStartedNodes(),
            ended.node().stream().toList())
        .flatMap(List::stream)
        .filter(node -> operations.stage().places().containsKey(node))
        .distinct()
        .toArray(String[]::new);
  }

  private static Optional<String> findFaultyNodeExcuse(
      Stream<String> nodes, OperationFacts operations) {
    return nodes
        .filter(operations::isFaulty)
        .findFirst()
        .map(node -> "it relied on " + node + ", which is faulty");
  }

  /** New chains need the closing of the old ones, and the attestations of their governors. */
  private static boolean upgradeNeedsFaultyValidators(OperationFacts operations) {
    Stage now = operations.stage();
    return now.pair() != operations.stageBeforeOperation().pair()
        && !operations.isRelaunch(now.pair())
        && !(operations.hasRunningHonestQuorum(
                operations.stageBeforeOperation().pair(), operations.stageBeforeOperation())
            && now.hasGovernorSupermajority(
                now.signing().stream().filter(node -> !operations.isFaulty(node)).toList()));
  }
}
