package org.alphadelta.chaos.search;

import com.google.common.collect.Sets;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.scenario.Operation;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.NetworkId;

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
    if (scenario.isLife()) {
      return IntStream.range(0, scenario.life().size())
          .allMatch(n -> survives(scenario.stageAfter(n), scenario.life().get(n), faulty));
    }
    List<String> members = scenario.network().members();
    return members.stream().filter(faulty::contains).count() <= of(members.size());
  }

  private static boolean isRebuild(Rule rule, Scenario scenario) {
    return rule.does().equals(HostFault.RESTORED_DISK.label())
        && rule.node().filter(scenario.network()::hasSigner).isPresent();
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

  /** Returns whether an operation must succeed, whatever the faulty nodes do. */
  static boolean survives(Stage stage, Operation operation, Set<String> faulty) {
    if (stage.problem(operation).isPresent()) {
      return false;
    }
    String node = operation.node();
    Stage after = stage.after(operation);
    Set<String> absent = recovers(stage, operation) ? Sets.union(faulty, Set.of(node)) : faulty;
    boolean honest = !faulty.contains(node);
    boolean possible =
        switch (operation.kind()) {
          case ADD, REMOVE, REPLACE -> approve(stage, stage.signing(), faulty);
          case ROLE -> honest && approve(stage, stage.signing(), faulty);
          case UPGRADE, PROPOSE -> upgrades(stage.proposing(operation), operation, faulty);
          // No build follows the old chains into mainnet.
          case JOIN -> stage.network() != NetworkId.MAINNET || !operation.pins().equals("first");
          case RESTORE -> honest && stage.network() != NetworkId.MAINNET;
          case LEAVE, TRANSFER, BACKUP, LOSE_DISK, LOSE_SIGNER, MOVE, FAIL_OVER, STOP, START ->
              honest;
          case LAG, PAY, EXCHANGE -> honest;
          case ROTATE, ACTIVATE, SETTLE, WAIT -> true;
        };
    return possible
        && decides(after, absent)
        && (after.proposed().isEmpty() || decides(after.activated(), absent));
  }

  /** A lost signing state can be recovered safely only if the chains go on without its key. */
  private static boolean recovers(Stage stage, Operation operation) {
    String node = operation.node();
    boolean token = stage.deployment().tokens().contains(node);
    boolean atHome = !stage.committee().hasSigner(node) && (token || !stage.isClustered(node));
    return switch (operation.kind()) {
      case LOSE_SIGNER -> true;
      case RESTORE, LOSE_DISK -> atHome;
      case MOVE -> atHome && token;
      default -> false;
    };
  }

  /** No liar stays behind, and no operation delays the steps that a cluster's handover needs. */
  private static boolean upgrades(Stage voted, Operation upgrade, Set<String> faulty) {
    Stage next = voted.activated();
    return approve(voted, voted.proposed().orElseThrow().yes(), faulty)
        && Collections.disjoint(next.stayers(), faulty)
        && (upgrade.kind() == Operation.Kind.UPGRADE
            || next.committee().clustered().equals(voted.committee().clustered()));
  }

  private static boolean approve(Stage stage, List<String> yes, Set<String> faulty) {
    List<String> governors = stage.committee().governors();
    long sure =
        yes.stream().filter(one -> governors.contains(one) && !faulty.contains(one)).count();
    return Quorum.governance(sure, governors.size());
  }

  /** Requires a quorum, in which every node has a peer with all blocks. */
  private static boolean decides(Stage stage, Set<String> absent) {
    List<String> sure = stage.signing().stream().filter(node -> !absent.contains(node)).toList();
    return Quorum.agreement(sure.size(), stage.committee().members().size())
        && sure.stream().filter(node -> !stage.deployment().pruned().contains(node)).count() > 1;
  }
}
