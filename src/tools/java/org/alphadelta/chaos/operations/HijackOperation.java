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

/** The operation {@code hijack}. {@link HostileNode} is its attacker. */
final class HijackOperation extends OperationType implements Operation, Drawable {
  HijackOperation() {
    super(
        "hijack",
        "Lets a hostile node send a validator's remote signer harmful requests and false proofs, and then rebuilds the honest node.",
        Parameter.node());
  }

  @Override
  public Optional<String> findMistake(Arguments given, Stage first, List<OperationCall> earlier) {
    return unless(
        first.committee().hasSigner(given.node()),
        given.node() + " has no remote signer. Add it to 'network.remote-signers'.");
  }

  @Override
  public Stage expectedAfter(Arguments given, Stage now) {
    return now.afterLossOfOldBlocks(given.node());
  }

  @Override
  public boolean applies(Arguments given, Stage now) {
    return now.runs(given.node()) && now.committee().hasSigner(given.node());
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return margin.canRecoverFromDiskLoss(given.node());
  }

  @Override
  public void perform(Operator operator, Arguments given) {
    new HostileNode(operator, operator.home(given.node())).attack(operator.draws());
    operator.maintenance(given.node()).replaceHomeAndStart(false);
  }
}
