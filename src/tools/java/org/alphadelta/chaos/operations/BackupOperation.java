package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code backup}. */
final class BackupOperation extends OperationType implements Operation, Drawable {
  BackupOperation() {
    super(
        "backup",
        "Makes and verifies a backup of a node.",
        Parameter.node(),
        Parameter.optional(
            "copy",
            Parameter.Type.FLAG,
            "Stops the validator instead, and copies its whole home with the signing state."));
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    String node = given.node();
    return unless(
        !given.flag("copy") || first.signsByItself(node),
        node + " has no signing state in its home. Remove 'copy'.");
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    String node = given.node();
    return given.flag("copy")
        ? now.describeIfStopped(node)
            .or(
                () ->
                    unless(now.signing().contains(node), node + " does not sign the newest chains"))
        : Maintenance.findStoppedClusterObstacle(node, now);
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return now.afterBackup(backupName(given));
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return Maintenance.canWorkOnHome(given.node(), now);
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    NodeHome node = operator.home(given.node());
    if (given.flag("copy")) {
      copyHome(operator, node);
    } else {
      operator.maintenance(given.node()).backUp(node.siblingPath("backup"));
      operator
          .terminal()
          .withBuildFor(node.requiredBuildNetwork())
          .adn("backup verify %s", node.siblingPath("backup"));
    }
  }

  /** Returns the name of the backup that these settings make or restore. */
  static String backupName(Arguments given) {
    return given.node() + (given.flag("copy") ? ".copy" : "");
  }

  /** Copies the whole home with its signing state, which the runbook forbids. */
  private static void copyHome(Operator operator, NodeHome node) {
    operator.driver().stop(node);
    operator
        .terminal()
        .shell(
            "rm -rf %s; cp -a %s %s",
            node.siblingPath("copy"), node.path(), node.siblingPath("copy"));
    operator.driver().start(node);
  }
}
