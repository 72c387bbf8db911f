package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.NetworkId;

/** The operation {@code lose-disk}. It follows docs/runbooks/lost-disk.md. */
final class LoseDiskOperation extends DiskLossOperation {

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
    return List.of(
        Parameter.node(),
        AT_ACTIVATION,
        Parameter.optional(
            "old-pins",
            Parameter.Type.FLAG,
            "Gives a validator that signs by itself the pin file of the network's first chains, instead of that of its present chains."));
  }

  @Override
  public Optional<String> findObstacle(Arguments given, Stage now) {
    return Maintenance.findStoppedClusterObstacle(given.node(), now);
  }

  @Override
  public Arguments draw(Drawing drawing) {
    Arguments drawn = super.draw(drawing);
    Stage after = expectedAfter(drawn, drawing.now());
    boolean hasHandedOver =
        after.network() == NetworkId.MAINNET && after.signing().contains(drawn.node());
    return hasHandedOver ? drawing.maybeSet(2, "old-pins", drawn) : drawn;
  }

  @Override
  public List<String> writingCommands() {
    return List.of("init", "signer recover");
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.driver().moveSeatTo(operator.home(given.node()));
    dieAtActivationIfAsked(operator, given);
    operator.maintenance(given.node()).replaceHomeAndStart(given.flag("old-pins"));
  }
}
