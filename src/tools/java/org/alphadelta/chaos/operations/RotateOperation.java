package org.alphadelta.chaos.operations;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.core.Hash;

/** The operation {@code rotate}. */
final class RotateOperation extends CommitteeOperation {

  RotateOperation() {
    super("rotate", "Rotates a validator's key, wherever the key lives.", Parameter.node(), RACES);
  }

  @Override
  Change change(Arguments given) {
    return new Change(Change.Kind.ROTATE, given.node(), Optional.empty(), role(given));
  }

  @Override
  public boolean isSafe(Arguments given, SafetyMargin margin) {
    return super.isSafe(given, margin) && margin.canSignTransactions(given.node());
  }

  @Override
  Supplier<Hash> prepareCommand(Operator operator, Change change) {
    return () -> requestRotation(operator, change.node());
  }

  private static Hash requestRotation(Operator operator, String node) {
    GovernanceOperations governance = operator.governance();
    operator.driver().services().signer(node).ifPresent(SignerHost::addKey);
    if (operator.stage().hasBuiltInSigners(node)) {
      operator.driver().services().cluster(node).orElseThrow().addKeyToBuiltInSigners();
    }
    governance.markKeysForLaterSaving(node);
    return governance.submitChange(
        node, any -> false, () -> governance.typeWithTimeout(node, "validator rotate-key --yes"));
  }
}
