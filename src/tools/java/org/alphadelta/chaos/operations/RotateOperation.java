package org.alphadelta.chaos.operations;

import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.Terminal;

/** The operation {@code rotate}. */
final class RotateOperation extends CommitteeOperation {
  private static final Pattern SAVED = Pattern.compile("--saved [0-9a-f]{64}");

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
    return governance.submitChange(node, any -> false, () -> typeRotation(operator, node));
  }

  /** A node that writes the new key itself first wants it saved, and names the option for that. */
  private static Terminal.Outcome typeRotation(Operator operator, String node) {
    String line = "validator rotate-key --yes";
    Terminal.Outcome first = operator.governance().typeWithTimeout(node, line);
    Matcher saved = SAVED.matcher(first.err());
    if (!saved.find()) {
      return first;
    }
    operator.maintenance(node).saveKeys();
    return operator.governance().typeWithTimeout(node, line + " " + saved.group());
  }
}
