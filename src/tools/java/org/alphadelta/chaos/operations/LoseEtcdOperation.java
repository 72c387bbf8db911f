package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.nodes.ClusterEtcd;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.condition.ConditionCode;

/** The operation {@code lose-etcd}. It follows docs/runbooks/cluster.md#trouble-with-etcd. */
final class LoseEtcdOperation extends OperationType implements Operation, Drawable {
  LoseEtcdOperation() {
    super(
        "lose-etcd",
        "Empties a cluster's etcd. Every machine must report that, and the operator then recovers the signers.",
        Parameter.node(),
        Parameter.optional(
            "snapshot",
            Parameter.Type.FLAG,
            "Restores a snapshot that lacks the last signatures instead."),
        Parameter.optional(
            "unseen",
            Parameter.Type.FLAG,
            "Does so while all signers are down, so that only their disks remember more."));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        first.usesEtcd(given.node()),
        given.node()
            + " has no etcd. Add it to 'network.clustered', and not to 'network.remote-signers'.");
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return now.describeIfStopped(given.node())
        .or(
            () ->
                unless(
                    now.signing(now.pairOf(given.node())).contains(given.node()),
                    given.node() + " is no validator"));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.usesEtcd(given.node())
        && findObstacle(given, now).isEmpty()
        && now.forecast().hasNoPendingProposal();
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.canRecoverFromDiskLoss(given.node())
        && margin.hasHonestQuorumWithout(margin.stage().pairOf(given.node()), "");
  }

  @Override
  public Arguments draw(Drawing drawing) {
    return drawing.maybeSet(3, "unseen", drawing.maybeSet(2, "snapshot", drawing.chooseSubject()));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    OperatorDriver driver = operator.driver();
    Maintenance maintenance = operator.maintenance(given.node());
    ClusterEtcd etcd = driver.services().etcd(given.node()).orElseThrow();
    Runnable loss = given.flag("snapshot") ? etcd.takeSnapshot() : etcd::wipe;
    driver.awaitNewBlocksOn(List.of(given.node()));
    if (given.flag("unseen")) {
      maintenance.runWithSignersDown(loss);
    } else {
      loss.run();
    }
    String code = ConditionCode.ETCD_ROLLED_BACK.label();
    for (NodeHome machine : driver.machines(given.node())) {
      driver.await(
          given.node(),
          machine.name() + " to report " + code,
          () -> OperatorDriver.readConditionCodes(machine).anyMatch(code::equals));
    }
    maintenance.recoverSigners();
  }
}
