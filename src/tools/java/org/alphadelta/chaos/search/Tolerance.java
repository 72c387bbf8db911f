package org.alphadelta.chaos.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * Tells whether a scenario stays within what consensus promises to survive. A failure beyond that
 * shows no bug, so a search must not drift there.
 */
final class Tolerance {
  private static final Set<String> FORGETTING =
      Set.of(HostFault.RESTORED_DISK.label(), HostFault.FLIPPED_BIT.label());

  private Tolerance() {}

  /** Returns the most faulty validators that a committee of this size survives. */
  static int of(int members) {
    return Math.max(0, members - 1) / 3;
  }

  /** Returns whether fewer than a third are faulty in every committee, also after an upgrade. */
  static boolean holds(Scenario scenario) {
    Set<String> faulty =
        faulty(scenario.rules().stream().filter(rule -> !isRebuild(rule, scenario)).toList());
    return groups(scenario)
        .allMatch(group -> group.stream().filter(faulty::contains).count() <= of(group.size()));
  }

  private static boolean isRebuild(Rule rule, Scenario scenario) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && rule.node().filter(scenario.network()::hasSigner).isPresent();
  }

  /** Returns every committee that the scenario may come to have. */
  static Stream<List<String>> groups(Scenario scenario) {
    List<String> members = scenario.network().after(scenario.changes()).members();
    List<String> leaving = scenario.upgrade().map(Scenario.Upgrade::yes).orElse(List.of());
    List<String> staying = members.stream().filter(node -> !leaving.contains(node)).toList();
    return Stream.concat(committees(scenario), Stream.of(members, leaving, staying));
  }

  /** Returns the committee before each change, and after it even if it overtakes its rivals. */
  private static Stream<List<String>> committees(Scenario scenario) {
    List<Change> changes = scenario.changes();
    List<Scenario.Network> networks = new ArrayList<>();
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      networks.add(scenario.network().after(changes.subList(0, i)));
      networks.add(
          change.applyTo(
              scenario
                  .network()
                  .after(changes.stream().filter(one -> one.height() < change.height()).toList())));
    }
    return networks.stream().map(Scenario.Network::members);
  }

  /** Returns whether a fault can make its node forget signatures. */
  static boolean forgets(Rule rule) {
    return FORGETTING.contains(rule.does());
  }

  /** Returns the nodes that lie, may forget their signatures, or never recover from a fault. */
  static Set<String> faulty(List<Rule> rules) {
    return rules.stream()
        .filter(r -> r.actor().isPresent() || r.outlastsCalm() || forgets(r))
        .flatMap(rule -> rule.node().stream())
        .collect(Collectors.toUnmodifiableSet());
  }
}
