package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code fail-over}. {@link FailOver} has its steps. */
final class FailOverOperation extends OperationType implements Operation, Drawable {
  private static final List<String> COPIES = List.of("snapshot", "promotion");

  FailOverOperation() {
    super(
        "fail-over",
        "Strikes the signing machine or the database of a clustered validator, and repairs it once the validator signs again.",
        Parameter.node(),
        Parameter.optional("fault", Parameter.Type.WORD, "What goes wrong. The default is kill.")
            .oneOf(HostFault.with(Trait.FAIL_OVER).map(HostFault::label).toList()),
        Parameter.optional(
                "by",
                Parameter.Type.WORD,
                "What 'database-rollback' returns to. The default is snapshot.")
            .oneOf(COPIES),
        Parameter.optional(
            "pause",
            Parameter.Type.DURATION,
            "The least time that the fault 'pause' or 'suspend' lasts."));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
            first.isClustered(given.node()),
            given.node() + " is not clustered. Add it to 'network.clustered'.")
        .or(
            () ->
                unless(
                    first.deployment().relays()
                        || HostFault.ofFailOver(given) != HostFault.PEERS_CUT,
                    "Only relays can cut a machine off from its peers. Remove 'network.relays'."));
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node())
        .or(
            () ->
                unless(
                    now.isClustered(given.node()),
                    "the handover has ended the cluster of " + given.node()));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node())
        && now.forecast().hasNoPendingProposal()
        && now.isClustered(given.node());
  }

  /**
   * A holder without peers is replaced only if it owes them votes. A recovery needs chains that go
   * on without it.
   */
  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    String node = given.node();
    PairName place = margin.stage().pairOf(node);
    List<String> members = margin.stage().members(place);
    return margin.hasHonestQuorumWithout(place, "")
        && switch (HostFault.ofFailOver(given)) {
          case PEERS_CUT -> members.contains(node) && members.size() > 1;
          case HOLDER_AND_PRIMARY ->
              members.contains(node) && margin.hasHonestQuorumWithout(place, node);
          default -> true;
        };
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Deployment deployment = drawing.now().deployment();
    List<HostFault> faults =
        HostFault.with(Trait.FAIL_OVER)
            .filter(fault -> fault.runsOn(Mode.SIM) && fault.runsOn(deployment.chooseMode()))
            .filter(fault -> fault != HostFault.PEERS_CUT || deployment.relays())
            .toList();
    Arguments subject = drawing.chooseSubject();
    HostFault fault = drawing.dice().among(faults);
    Arguments drawn = subject.with("fault", new Arguments.Text(fault.label()));
    return fault == HostFault.DATABASE_ROLLBACK
        ? drawn.with("by", new Arguments.Text(drawing.dice().among(COPIES)))
        : drawn;
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    new FailOver(operator, given.node()).perform(operator.operation());
  }
}
