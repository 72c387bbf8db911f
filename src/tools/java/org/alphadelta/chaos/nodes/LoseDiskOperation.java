package org.alphadelta.chaos.nodes;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code lose-disk}. It follows docs/runbooks/lost-disk.md. */
final class LoseDiskOperation implements LifeOperation {

  @Override
  public String name() {
    return "lose-disk";
  }

  @Override
  public String description() {
    return "Destroys a node's disk, with any signer on it, and rebuilds the node from its saved keys.";
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(Parameter.node());
  }

  @Override
  public Set<Trait> traits() {
    return Set.of(Trait.TAKES_MACHINE);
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
  public Stage expectedAfter(Arguments given, Stage now) {
    return begin(given, now).afterLossOfOldBlocks(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return Maintenance.canWorkOnHome(given.node(), now);
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.canRecoverFromDiskLoss(given.node()) && !margin.isReplaced(given.node());
  }

  @Override
  public List<String> writingCommands() {
    return List.of("init", "signer recover");
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.driver().moveSeatTo(operator.home(given.node()));
    operator.maintenance(given.node()).replaceHomeAndStart();
  }
}
