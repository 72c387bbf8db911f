package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.core.condition.ConditionCode.GENESIS_DIFFERS;
import static org.alphadelta.core.condition.ConditionCode.NODE_BEHIND;
import static org.alphadelta.core.condition.ConditionCode.PREFLIGHT_FAILED;
import static org.alphadelta.core.condition.ConditionCode.PROPOSAL_OPEN;
import static org.alphadelta.core.condition.ConditionCode.SWAP_BLOCKED;
import static org.alphadelta.core.condition.ConditionCode.UPGRADE_SCHEDULED;
import static org.alphadelta.core.condition.ConditionCode.VOTE_NEEDED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.health.HealthSnapshot.MissedUpgrade;
import org.alphadelta.node.health.HealthSnapshot.Proposal;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.governance.ProposalTerms;

/** The conditions of open proposals and of upgrades. */
final class UpgradeRules {
  /** The command that takes a node to the new chains without any help from its peers. */
  static final String FOLLOW_NODE = "'adn upgrade follow --node URL'";

  /** A home without chains has nothing to follow. Its pin file and its settings choose them. */
  static final String PIN_NEW_CHAINS =
      "run 'adn genesis pin new-pins.json --node URL --pins config/pins.json' in the home, with a node that you trust. Move that file to config/pins.json, set adn.network to its network, and restart the node with the build for that network.";

  private UpgradeRules() {}

  static Stream<Condition> evaluate(HealthSnapshot facts) {
    HealthSnapshot.Upgrades now = facts.upgrades();
    List<Condition> found = new ArrayList<>();
    for (Proposal proposal : now.open()) {
      found.add(openProposalCondition(facts, proposal));
      if (!proposal.divergent().isEmpty()) {
        found.add(divergentGenesisCondition(facts, proposal));
      }
    }
    now.activation()
        .filter(height -> height > now.height())
        .ifPresent(height -> found.addAll(scheduledUpgradeConditions(facts, height)));
    List<String> obstacles = new ArrayList<>(now.obstacles());
    now.unattested()
        .filter(few -> !now.open().isEmpty())
        .ifPresent(
            few ->
                obstacles.addFirst(
                    "an approved upgrade would wait for "
                        + describeMissingAttestations(facts, few)));
    if (!obstacles.isEmpty()) {
      String all = ConditionRules.joinTruncated(obstacles, "; ", text -> text);
      found.add(facts.nodeCondition(PREFLIGHT_FAILED, all).with("obstacles", obstacles.size()));
    }
    now.pending()
        .filter(step -> now.blocked().isEmpty())
        .flatMap(step -> detectStalledUpgrade(facts, step))
        .ifPresent(found::add);
    now.blocked()
        .ifPresent(
            why ->
                found.add(
                    facts.nodeCondition(
                        SWAP_BLOCKED,
                        "the upgrade is blocked: " + why.sentence() + describeRemedy(why))));
    now.missed().flatMap(missed -> detectLeftBehind(facts, missed)).ifPresent(found::add);
    facts.awaited().ifPresent(chain -> found.add(awaitingInheritedAccountsCondition(facts, chain)));
    return found.stream();
  }

  /** Peers that have dropped the old chains refuse this node, so a retry alone may never help. */
  private static String describeRemedy(Rejection obstacle) {
    return obstacle.code().equals("parameters-missing")
        ? "; if the new chains already run, get the file with "
            + FOLLOW_NODE
            + " and one of their nodes"
        : "";
  }

  /** Each step is a subject of its own, so the condition's delay starts again after progress. */
  private static Optional<Condition> detectStalledUpgrade(
      HealthSnapshot facts, HealthSnapshot.Pending step) {
    Optional<HealthSnapshot.Unattested> few =
        step == HealthSnapshot.Pending.CERTIFICATE
            ? facts.upgrades().unattested()
            : Optional.empty();
    Optional<String> missing =
        switch (step) {
          case CERTIFICATE ->
              Optional.of(
                  few.map(some -> describeMissingAttestations(facts, some))
                      .orElse(
                          "its certificate, which needs a peer that has it or the blocks with the Yes votes"));
          case GENESIS -> Optional.of("the genesis and the initial state of the new chains");
          case ALPHA -> whyNoBlocks(facts, ChainKind.ALPHA);
          case DELTA -> whyNoBlocks(facts, ChainKind.DELTA);
          case HANDOVER ->
              Optional.of(
                  "the old Delta's closing block, which needs the votes of the old committee");
        };
    return missing.map(
        what ->
            Condition.of(
                    ConditionCode.UPGRADE_STALLED,
                    step.label(),
                    facts.nowMillis(),
                    "the approved upgrade waits for " + what)
                .withValidators(few.map(HealthSnapshot.Unattested::founders).orElse(List.of())));
  }

  /** Says what keeps a target chain from making blocks. Empty while it or its accounts advance. */
  private static Optional<String> whyNoBlocks(HealthSnapshot facts, ChainKind kind) {
    Optional<HealthSnapshot.Chain> open =
        facts.chains().stream().filter(chain -> chain.name().startsWith(kind.label())).findFirst();
    if (open.isPresent()) {
      return open.filter(chain -> chain.liveness().stalled())
          .map(
              chain ->
                  "blocks of " + chain.name() + describeMissingVoters(facts, chain.liveness()));
    }
    return facts.awaited().isEmpty()
        ? Optional.of("the new " + kind + " chain to open")
        : facts
            .awaited()
            .filter(chain -> chain.stage() != AwaitedAccounts.Stage.COPY)
            .map(chain -> "inherited accounts: " + chain.sentence());
  }

  private static String describeMissingVoters(HealthSnapshot facts, Liveness liveness) {
    List<PublicKey> keys = liveness.notSigning();
    return keys.isEmpty()
        ? ""
        : ", on which this node lacks the votes of " + ConditionRules.formatAddresses(facts, keys);
  }

  private static String describeMissingAttestations(
      HealthSnapshot facts, HealthSnapshot.Unattested few) {
    return lenientFormat(
        "the genesis attestations of %s more of the founders %s, which its certificate needs",
        few.needed(), ConditionRules.formatAddresses(facts, few.founders()));
  }

  /**
   * Reports a node whose chains an upgrade has replaced, unless it is on its way to the new ones. A
   * node that has chains always gets there with {@code adn upgrade follow}.
   */
  private static Optional<Condition> detectLeftBehind(HealthSnapshot facts, MissedUpgrade missed) {
    ProposalTerms terms = missed.terms();
    if (facts.search().isPresent()) {
      // Such a node gets to the newest chains by itself, unless they need another build.
      return missed.isRunnable() || !missed.follows()
          ? Optional.empty()
          : Optional.of(
              facts
                  .nodeCondition(
                      ConditionCode.LEFT_BEHIND,
                      lenientFormat(
                          "the network of this node's pin file has moved to %s g%s, which this build does not run",
                          terms.targetNetwork(), terms.targetGeneration()))
                  .withNextStep("To join it, " + PIN_NEW_CHAINS));
    }
    if (missed.standing() == ChainStanding.UPGRADING) {
      return Optional.empty();
    }
    boolean isChosen = missed.standing() == ChainStanding.STAYING;
    String sentence =
        lenientFormat(
            "the network moved to %s g%s at height %s, and this node is still on the old chains, because %s%s",
            terms.targetNetwork(),
            terms.targetGeneration(),
            terms.activationHeight(),
            describeWhyBehind(missed),
            facts.self().filter(terms.successor()::contains).isPresent()
                ? "; the new committee of "
                    + terms.successor().size()
                    + " includes this validator and lacks its votes"
                : "");
    String advice =
        (isChosen ? "Nothing, if that is intended. " : "")
            + "To move to the new chains, "
            + (missed.isRunnable() || Progression.isNeverUpgraded(terms.targetNetwork())
                ? ""
                : "restart the node with ADN_BUILD=network-upgrades. If it then stays behind, ")
            + (missed.isStuck() || facts.peers().connected() == 0
                ? "run " + FOLLOW_NODE + " with one of their nodes."
                : "run 'adn upgrade follow'.")
            + (isChosen || missed.hasLeft() ? "" : " To stay, set adn.genesis.follow to chain.");
    return Optional.of(
        facts
            .nodeCondition(
                isChosen ? ConditionCode.STAYING_BEHIND : ConditionCode.LEFT_BEHIND, sentence)
            .with("activation_height", terms.activationHeight())
            .withNextStep(advice));
  }

  private static String describeWhyBehind(MissedUpgrade missed) {
    if (missed.movesByItself()) {
      return "no peer supplies their last blocks";
    } else if (!missed.follows()) {
      return "adn.genesis.follow is chain";
    } else if (missed.hasDeclined()) {
      return "this validator voted No or abstained";
    }
    return missed.hasStayed()
        ? "the chain has no vote of this validator on that upgrade"
        : "this build does not run " + missed.terms().targetNetwork();
  }

  private static Condition awaitingInheritedAccountsCondition(
      HealthSnapshot facts, AwaitedAccounts chain) {
    return Condition.of(
            ConditionCode.INHERITANCE_AWAITED, chain.name(), facts.nowMillis(), chain.sentence())
        .with("activation_height", chain.activationHeight())
        .with("source_height", chain.sourceHeight());
  }

  private static Condition openProposalCondition(HealthSnapshot facts, Proposal proposal) {
    long blocksLeft = Math.max(0, proposal.votingEndsHeight() - facts.upgrades().height());
    boolean needed = proposal.awaitsVote() && proposal.canStillPass() && blocksLeft > 0;
    String voting =
        blocksLeft > 0
            ? "voting ends at height " + facts.formatHeight(proposal.votingEndsHeight())
            : "voting has ended";
    voting += proposal.meetsRules() ? ", and it meets all rules for approval" : "";
    String sentence =
        lenientFormat(
            "proposal %s for an upgrade at height %s %s%s; %s",
            proposal.id().brief(),
            facts.formatHeight(proposal.activationHeight()),
            proposal.dropsBalances() ? "drops all balances and " : "",
            needed ? "waits for this validator's vote" : "is open",
            proposal.canStillPass() ? voting : "it cannot be approved any more");
    return Condition.of(
            needed ? VOTE_NEEDED : PROPOSAL_OPEN, proposal.id().hex(), facts.nowMillis(), sentence)
        .with("voting_ends_height", proposal.votingEndsHeight())
        .with("activation_height", proposal.activationHeight())
        .with("blocks_left", blocksLeft)
        .with("drops_balances", proposal.dropsBalances() ? 1 : 0);
  }

  private static Condition divergentGenesisCondition(HealthSnapshot facts, Proposal proposal) {
    String sentence =
        lenientFormat(
            "%s computed a different genesis for proposal %s, which does not count as ready",
            ConditionRules.formatAddresses(facts, proposal.divergent()), proposal.id().brief());
    return Condition.of(GENESIS_DIFFERS, proposal.id().hex(), facts.nowMillis(), sentence)
        .withValidators(proposal.divergent());
  }

  private static List<Condition> scheduledUpgradeConditions(HealthSnapshot facts, long activation) {
    long blocksLeft = activation - facts.upgrades().height();
    String when = "at height " + facts.formatHeight(activation);
    Condition scheduled =
        facts
            .nodeCondition(UPGRADE_SCHEDULED, "an upgrade takes effect " + when)
            .with("activation_height", activation)
            .with("blocks_left", blocksLeft);
    String unknown = "other validators announce an upgrade that this node's chain does not show";
    return facts.upgrades().stale()
        ? List.of(scheduled, facts.nodeCondition(NODE_BEHIND, unknown))
        : List.of(scheduled);
  }
}
