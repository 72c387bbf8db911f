package org.alphadelta.chaos.check;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.OperationOutcome;
import org.alphadelta.chaos.scenario.OperationType.Trait;
import org.alphadelta.chaos.scenario.Request;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;

/** Judges the operations of a life: either the joins, or all others and the inspections. */
final class OperationsSucceed extends NamedProperty {
  private final boolean joins;

  private OperationsSucceed(boolean joins, String name, String description) {
    super(name, description);
    this.joins = joins;
  }

  static Property ofOperators() {
    return new OperationsSucceed(
        false,
        "operations-succeed",
        "Every inspection succeeds, and so does every operation of a life, unless the rules give a reason to refuse it. If a fault is still on, or too many validators are faulty or stopped, a failed operation makes the verdict unknown.");
  }

  static Property ofJoiners() {
    return new OperationsSucceed(
        true,
        "joiner-gets-in",
        "A joiner in a life reaches the true chains and follows them. If a retired quorum lies, it may need a recent pin.");
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.Inspected(String node, String check, boolean ok, String detail)
        && !joins
        && !run.isDamaged(node)) {
      findings.checked();
      if (!ok) {
        findings.violation(
            "The check "
                + check
                + " failed on "
                + node
                + ": "
                + FindingPhrases.clause(detail)
                + ".",
            node);
      }
    } else if (event instanceof Event.OperationEnded ended) {
      Operation operation = run.scenario().life().get(ended.number() - 1);
      if (joins == operation.asks(Request.Join.class)) {
        findings.checked();
        judge(operation, ended, run, findings);
      }
    }
  }

  @Override
  public void atEnd(RunFacts run, PropertyFindings findings) {
    List<Result.OperationResult> all = run.life().results();
    if (!joins
        && !all.isEmpty()
        && all.stream().allMatch(one -> one.outcome().equals(OperationOutcome.SKIPPED.label()))) {
      findings.unknown("Every operation was skipped, so the life has tested none.");
    }
  }

  /** {@link GovernanceRules} judges the decision on an upgrade. */
  private static void judge(
      Operation operation, Event.OperationEnded ended, RunFacts run, PropertyFindings findings) {
    LifeFacts life = run.life();
    RefusalGrounds grounds = new RefusalGrounds(operation, run);
    String subject = "Operation %s (%s) ".formatted(ended.number(), operation.describe());
    String reason = ": " + FindingPhrases.clause(ended.reason());
    boolean overtaken = life.alpha().changesCommittee(life.startHeight(), Long.MAX_VALUE);
    switch (ended.outcome()) {
      case SKIPPED, STALLED -> {
        if (!wasImpossible(operation, ended.outcome(), life)) {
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
          findings.violationUnless(excuse(operation, ended, run), subject + "failed" + reason);
      case DONE -> {
        grounds
            .binding()
            .ifPresent(why -> findings.violation(subject + "was accepted, although " + why + "."));
        if (!hasItsEffect(operation, ended, life)) {
          findings.violation(subject + "has led to another committee than it asked for.");
        }
      }
      case REFUSED -> {
        if (!grounds.allowRefusalBy(ended.node().orElse(""))) {
          findings.violationUnless(
              reliance(ended.node().stream(), life),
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
        if (!grounds.allowExpiry()) {
          findings.violationUnless(
              excuse(operation, ended, run).or(grounds::haste),
              subject + "expired, although its voters ran" + reason);
        }
      }
    }
  }

  private static boolean wasImpossible(
      Operation operation, OperationOutcome outcome, LifeFacts life) {
    Stage before = life.before();
    if (outcome == OperationOutcome.SKIPPED) {
      // The proposal of a stalled operation may be open, but it has no votes.
      return operation.asks(Request.Activation.class)
          ? before.proposed().stream().noneMatch(one -> before.approves(one.yes()))
          : operation.findObstacle(before).isPresent();
    }
    return Stream.of(before, life.stage())
        .anyMatch(
            stage ->
                !life.canDecide(stage.pair(), stage)
                    || !life.canDecide(stage.place(operation.node()), stage));
  }

  private static boolean hasItsEffect(
      Operation operation, Event.OperationEnded ended, LifeFacts life) {
    Stage before = life.before();
    Scenario.Network now = life.stage().committee();
    Optional<Request.Upgrade> decided = operation.upgrade().filter(Request.Upgrade::awaitsDecision);
    if (decided.isPresent() && ended.proposal().isPresent()) {
      return Set.copyOf(now.members())
          .equals(
              Sets.union(
                  Set.copyOf(before.listed(decided.get())), Set.copyOf(operation.newcomers())));
    }
    return operation.change().map(change -> change.applyTo(before.committee())).stream()
        .allMatch(
            asked ->
                Set.copyOf(asked.governors()).equals(Set.copyOf(now.governors()))
                    && Set.copyOf(asked.validators()).equals(Set.copyOf(now.validators())));
  }

  private static Optional<String> excuse(
      Operation operation, Event.OperationEnded ended, RunFacts run) {
    LifeFacts life = run.life();
    Stage after = life.stage();
    // Nobody waits for chains that the operators have stopped, so those excuse no local command.
    boolean isLocal = operation.has(Trait.LOCAL);
    if ((!life.canDecide(after.pair(), after) && (after.hasQuorum() || !isLocal))
        || needsFaultyVotes(life)) {
      return Optional.of("too many validators were faulty or stopped");
    }
    String own = operation.node();

    List<String> needed =
        Stream.of(List.of(own), operation.arrivals(), ended.node().stream().toList())
            .flatMap(List::stream)
            .filter(after.places()::containsKey)
            .toList();
    return reliance(needed.stream(), life)
        .or(() -> needed.stream().flatMap(node -> life.deception(node).stream()).findFirst())
        .or(life::hindrance)
        .or(() -> ended.node().flatMap(life::pruning))
        .or(() -> isolation(own, run));
  }

  /** Nobody dials a joiner that has a list of peers, so it depends on them. */
  private static Optional<String> isolation(String node, RunFacts run) {
    LifeFacts life = run.life();
    Predicate<String> serves =
        peer ->
            !peer.equals(node)
                && !life.isFaulty(peer)
                && life.stage().running().contains(run.scenario().nodeOf(peer));
    return run.scenario().life().stream()
        .flatMap(one -> one.request(Request.Join.class).stream())
        .filter(join -> join.node().equals(node))
        .map(Request.Join::peers)
        .filter(peers -> !peers.isEmpty() && peers.stream().noneMatch(serves))
        .findFirst()
        .map(any -> "all the peers that " + node + " was given were faulty or stopped");
  }

  private static Optional<String> reliance(Stream<String> nodes, LifeFacts life) {
    return nodes
        .filter(life::isFaulty)
        .findFirst()
        .map(node -> "it relied on " + node + ", which is faulty");
  }

  /** New chains need the closing of the old ones, and the attestations of their governors. */
  private static boolean needsFaultyVotes(LifeFacts life) {
    Stage now = life.stage();
    return now.pair() != life.before().pair()
        && !life.isRestart(now.pair())
        && !(life.canDecide(life.before().pair(), life.before())
            && now.approves(now.signing().stream().filter(node -> !life.isFaulty(node)).toList()));
  }
}
