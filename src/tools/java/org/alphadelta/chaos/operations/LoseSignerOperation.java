package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Drawable;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.OperationType;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.chaos.scenario.Stage;

/** The operation {@code lose-signer}. */
final class LoseSignerOperation extends OperationType implements Operation, Drawable {
  LoseSignerOperation() {
    super(
        "lose-signer",
        "Destroys the disk of a validator's signer, and recovers it from its saved keys.",
        Parameter.node());
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        first.hasSigner(given.node()),
        given.node() + " has no signer. Add it to 'network.remote-signers'.");
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node()) && now.hasSigner(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.canRecoverFromDiskLoss(given.node()) && !margin.isReplaced(given.node());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    operator.maintenance(given.node()).rebuildSignerAfterDiskLoss();
  }
}
