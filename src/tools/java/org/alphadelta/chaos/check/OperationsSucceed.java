package org.alphadelta.chaos.check;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Quorum;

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
        "Every operation of a life and every inspection succeeds. If a fault is still on, or too many validators are faulty or stopped, a failed operation makes the verdict unknown.");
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
    } else if (event instanceof Event.OperationEnded(int number, Optional<String> failure)) {
      Operation operation = run.scenario().life().get(number - 1);
      if (joins == (operation.kind() == Operation.Kind.JOIN)) {
        findings.checked();
        failure.ifPresent(
            why ->
                findings.violationUnless(
                    excuse(operation, number, why, run),
                    "Operation %s (%s) failed: %s"
                        .formatted(number, operation.describe(), FindingPhrases.clause(why))));
      }
    }
  }

  private static Optional<String> excuse(
      Operation operation, int number, String failure, RunFacts run) {
    LifeFacts life = run.life();
    Stage after = run.scenario().stageAfter(number);
    Stage before =
        operation.kind() == Operation.Kind.START || operation.kind() == Operation.Kind.FOLLOW
            ? after
            : run.scenario().stageAfter(number - 1);
    if (!Stream.of(before, after).allMatch(one -> life.canDecide(one.pair(), one))
        || needsFaultyVotes(operation, before, life)) {
      return Optional.of("too many validators were faulty or stopped");
    }
    if (operation.recoversReplacedKey(run.scenario().life().subList(0, number))) {
      return Optional.of("a replaced key must not be recovered");
    }
    String own = operation.node();
    if (Set.of(Operation.Kind.LOSE_DISK, Operation.Kind.HIJACK).contains(operation.kind())
        && !after.isClustered(own)
        && after.running().stream()
            .noneMatch(
                other ->
                    !other.equals(own)
                        && !life.isFaulty(other)
                        && after.place(other) == after.place(own))) {
      return Optional.of("no other node had its chains, so it could not safely go on");
    }
    // Operators also type on a liar's node, and name the node for which they have waited.
    List<String> words = Splitter.onPattern("[ ;:,]").splitToList(operation.node() + " " + failure);
    return after.places().keySet().stream()
        .filter(words::contains)
        .filter(life::isFaulty)
        .findFirst()
        .map(node -> "it relied on " + node + ", which is faulty")
        .or(() -> words.stream().flatMap(node -> life.deception(node).stream()).findFirst())
        .or(life::hindrance);
  }

  private static boolean needsFaultyVotes(Operation operation, Stage before, LifeFacts life) {
    List<String> governors = before.committee().governors();
    return (operation.kind().proposes() ? before.proposing(operation) : before)
        .proposed()
        .filter(upgrade -> upgrade.passes() && operation.node().isEmpty())
        .filter(
            upgrade ->
                upgrade.yes().stream()
                        .filter(node -> governors.contains(node) && !life.isFaulty(node))
                        .count()
                    < Quorum.governanceNeeded(governors.size()))
        .isPresent();
  }
}
