package org.alphadelta.chaos.operations;

import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawing;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.NetworkId;

/** The operation {@code lose-disk}. It follows docs/runbooks/lost-disk.md. */
final class LoseDiskOperation extends DiskLossOperation {
  LoseDiskOperation() {
    super(
        "lose-disk",
        "Destroys a node's disk, with any signer on it, and rebuilds the node from its saved keys.",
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
    Stage after = expectedAfter(drawn, begin(drawn, drawing.now()));
    boolean hasHandedOver =
        after.network() == NetworkId.MAINNET && after.signing().contains(drawn.node());
    return hasHandedOver ? drawing.maybeSet(2, "old-pins", drawn) : drawn;
  }

  @Override
  public void perform(Operator operator, Arguments given) {

    dieAtActivationIfAsked(operator, given);
    operator.maintenance(given.node()).replaceHomeAndStart(given.flag("old-pins"));
  }
}
