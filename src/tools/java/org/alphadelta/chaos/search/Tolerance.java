package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Tells whether a scenario stays within what consensus promises to survive. A failure beyond that
 * shows no bug, so a search must not drift there.
 */
final class Tolerance {

  private Tolerance() {}

  /** Returns the most faulty validators that a committee of this size survives. */
  static int maxFaulty(int members) {
    return Math.max(0, members - 1) / 3;
  }

  /** Returns whether fewer than a third are faulty in every committee, also after an upgrade. */
  static boolean isTolerable(Scenario scenario) {
    Set<String> faulty =
        faultyNodes(
            scenario.rules().stream()
                .filter(rule -> !isDiskRestoreWithRemoteSigner(rule, scenario))
                .toList());
    if (scenario.hasOperations()) {
      return OperationTolerance.isTolerable(scenario, faulty);
    }
    List<String> members = scenario.network().members();
    return members.stream().filter(faulty::contains).count() <= maxFaulty(members.size());
  }

  private static boolean isDiskRestoreWithRemoteSigner(Rule rule, Scenario scenario) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && rule.node().filter(scenario.network()::hasSigner).isPresent();
  }

  /** Returns whether a fault can make its node forget signatures. */
  static boolean mayForgetSignatures(Rule rule) {
    return HostFault.has(rule, Trait.DAMAGES_DISK);
  }

  /** Returns the nodes that lie, may forget their signatures, or never recover from a fault. */
  static Set<String> faultyNodes(List<Rule> rules) {
    return rules.stream()
        .filter(r -> r.actor().isPresent() || r.outlastsCalm() || mayForgetSignatures(r))
        .flatMap(rule -> rule.node().stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}
