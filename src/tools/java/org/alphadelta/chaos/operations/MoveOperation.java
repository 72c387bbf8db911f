package org.alphadelta.chaos.operations;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.harness.Terminal;

/** The operation {@code move}. It follows docs/runbooks/restore.md#move-a-validator. */
final class MoveOperation extends OperationType implements Operation, Drawable {
  MoveOperation() {
    super("move", "Moves a node that still works to a new machine.", Parameter.node());
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return Maintenance.findStoppedClusterObstacle(given.node(), now);
  }

  @Override
  public Stage begin(Arguments given, Stage now) {
    return now.afterStart(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return Maintenance.canWorkOnHome(given.node(), now);
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    String node = given.node();
    Stage now = margin.stage();
    return margin.isHonest(node)
        && now.runs(node)
        && (!now.deployment().tokens().contains(node)
            || margin.hasHonestQuorumWithout(now.pairOf(node), node));
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    NodeHome node = operator.home(given.node());
    Maintenance maintenance = operator.maintenance(given.node());
    operator.driver().stop(node);

    Path backup = node.siblingPath("move");
    if (maintenance.ownsSigningState()) {
      moveWithTicket(maintenance, backup);
    } else {
      maintenance.backUp(backup);
      maintenance.wipeAndRestore(backup);
      if (maintenance.signer().filter(SignerHost::isLocal).isPresent()) {
        maintenance.rebuildSignerAfterDiskLoss();
      }
    }
    operator.driver().start(node);
  }

  /** The new machine has the old one's path and address, so the old home is set aside first. */
  private static void moveWithTicket(Maintenance maintenance, Path backup) {
    RunContext run = maintenance.run();
    NodeHome node = maintenance.node();
    Terminal build = run.terminal().withBuildFor(node.requiredBuildNetwork());
    Path old = node.siblingPath("old");
    run.terminal().shell("rm -rf %s %s; mv %s %s", old, backup, node.path(), old);
    String ticket = build.adn("backup ticket --home %s", node.path()).path("ticket").asString("");
    maintenance.restoreKeys();
    build.adn("backup create %s --home %s --move-to %s --yes", backup, old, ticket);
    String next =
        build.adn("backup restore %s --home %s", backup, node.path()).path("next").asString("");
    // A restore that is repeated after a power cut may have used up its ticket.
    if (next.contains("signer recover") && run.computers().hasRepeatedRestore(node.path())) {
      maintenance.recoverSigningState();
    }
  }
}
