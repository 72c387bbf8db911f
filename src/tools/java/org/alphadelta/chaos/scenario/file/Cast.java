package org.alphadelta.chaos.scenario.file;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Change;
import org.alphadelta.chaos.scenario.Deployment;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * The nodes and chains that the rules of a scenario may name.
 *
 * @param network the network, with the newcomers among its validators
 * @param nodes the validators, joiners, outsiders and twins
 * @param joins whether the scenario has a joiner
 */
record Cast(
    Scenario.Network network,
    List<String> nodes,
    boolean joins,
    Deployment deployment,
    List<OperationCall> operations) {

  static final String UPGRADE_ADVICE = "Add { does = upgrade } to 'operations'.";

  List<Change> changes() {
    return operations.stream().flatMap(one -> one.change().stream()).toList();
  }

  /** Returns the number of upgrades that are proposed. */
  long countUpgrades() {
    return operations.stream().filter(one -> one.upgrade().isPresent()).count();
  }

  /** Reads the name of a chain that exists in this scenario. */
  Optional<ChainName> parseChain(ScenarioKey field) {
    Optional<ChainName> chain = field.parseEnumChoice("chain", List.of(ChainName.values()));
    if (chain
        .filter(name -> List.of(PairName.values()).indexOf(name.pair()) > countUpgrades())
        .isPresent()) {
      field.reportProblem("Only an upgrade creates this chain. " + UPGRADE_ADVICE);
    }
    if (chain.equals(Optional.of(ChainName.DELTA)) && network.deltaGate().isEmpty()) {
      field.reportProblem("Delta never starts in this scenario. Set 'network.delta-starts-at'.");
    }
    return chain;
  }

  /** Reports at {@code where} why an entry cannot act on this node, or in one of these modes. */
  void checkNeedsAndModes(
      CatalogEntry entry, Optional<String> node, Set<Mode> modes, ScenarioKey where) {
    String name = "'" + entry.name() + "' ";
    for (CatalogEntry.Need need : CatalogEntry.Need.values()) {
      if (entry.needs().contains(need)) {
        describeIfUnmet(need, node).ifPresent(reason -> where.reportProblem(name + reason));
      }
    }
    if (entry.runsOn().isEmpty()) {
      where.reportProblem(name + "runs in no scenario. Use 'adn chaos flood --kind'.");
    } else if (!entry.runsOn().containsAll(modes)) {
      where.reportProblem(
          entry.runsOn().contains(Mode.SIM)
              ? name
                  + (entry.runsOn().contains(Mode.REAL)
                      ? "needs whole nodes"
                      : "needs simulated nodes")
                  + ". Use --on sim."
              : entry.runsOn().contains(Mode.ENGINE)
                  ? name
                      + "runs only in the engine simulator. "
                      + (modes.equals(Set.of(Mode.SIM)) || !operations.isEmpty()
                          ? "The rest of this scenario needs whole nodes, so remove it."
                          : "Use --on engine.")
                  : name + "runs only on real processes. Use --on real.");
    }
  }

  private Optional<String> describeIfUnmet(CatalogEntry.Need need, Optional<String> node) {
    return switch (need) {
      case MEMBER -> describeIfNotIn(node, "validator", network.members());
      case GOVERNOR -> describeIfNotIn(node, "governor", network.governors());
      case UPGRADE ->
          countUpgrades() == 0
              ? Optional.of("needs an upgrade. " + UPGRADE_ADVICE)
              : Optional.empty();
      case YES_VOTE ->
          node.filter(this::alwaysVotesNo)
              .map(name -> "needs a Yes voter. Remove " + name + " from 'no'.");
      case JOINER ->
          joins
              ? Optional.empty()
              : Optional.of("needs a joiner. Add { does = join, node = j1 } to 'operations'.");
      case OPERATIONS ->
          operations.isEmpty()
              ? Optional.of("needs operations. Add the list 'operations'.")
              : Optional.empty();
      case CLUSTER ->
          node.filter(
                  name ->
                      network.clustered().stream()
                          .noneMatch(one -> deployment.machinesOf(one, network).contains(name)))
              .map(name -> "needs a cluster. Add " + name + " to 'network.clustered'.");
      case SENTRIES ->
          deployment.sentries().isEmpty()
              ? Optional.of("needs tunnels. Add 'network.sentries.v1 = [s1, s2]'.")
              : Optional.empty();

      case OLD_KEY, ROTATION ->
          node.filter(name -> !Change.satisfiesNeed(need, changes(), name))
              .map(
                  name ->
                      "needs a key that leaves. Add { does = rotate, node = "
                          + name
                          + " } to 'operations'.");
    };
  }

  private static Optional<String> describeIfNotIn(
      Optional<String> node, String noun, List<String> group) {
    return node.filter(name -> !group.contains(name))
        .map(
            name ->
                "needs a %s, and %s is not one. Choose from %s."
                    .formatted(noun, name, String.join(", ", group)));
  }

  private boolean alwaysVotesNo(String node) {
    return countUpgrades() > 0
        && operations.stream()
            .flatMap(one -> one.upgrade().stream())
            .allMatch(one -> one.no().contains(node));
  }
}
