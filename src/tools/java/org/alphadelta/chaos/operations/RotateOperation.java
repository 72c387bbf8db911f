package org.alphadelta.chaos.operations;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.SignerHost;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.SafetyMargin;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.Terminal;

/** The operation {@code rotate}. */
final class RotateOperation extends CommitteeOperation {
  private static final Pattern KEY_REQUEST =
      Pattern.compile("'adn keys generate (.+) --passphrase-file (.+)', copy");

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
    governance.markKeysForLaterSaving(node);
    return governance.submitChange(
        node,
        any -> false,
        () -> {
          Terminal.Outcome outcome = governance.typeWithTimeout(node, "validator rotate-key --yes");
          Matcher request = KEY_REQUEST.matcher(outcome.err());
          if (request.find()) {
            distributeKey(operator, node, Path.of(request.group(1)), request.group(2));
          }
          return outcome;
        });
  }

  /**
   * Generates a cluster's next key where a refusal has asked for it, copies it, and restarts the
   * standbys.
   */
  private static void distributeKey(Operator operator, String node, Path key, String passphrase) {
    OperatorDriver driver = operator.driver();
    if (Files.notExists(key)) {
      operator.terminal().adn("keys generate %s --passphrase-file %s", key, passphrase);
    }
    for (NodeHome machine : driver.machines(node)) {
      if (!key.startsWith(machine.path())) {
        operator.terminal().shell("cp -p %s %s", key, machine.path().resolve("keys"));
      }
    }
    NodeHome holder = driver.seatHolder(node);
    driver.machines(node).stream().filter(one -> !one.equals(holder)).forEach(driver::restart);
  }
}
