package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.core.condition.ConditionCode.GENESIS_MISSING;
import static org.alphadelta.core.condition.ConditionCode.NO_COMMITTEE_PEERS;
import static org.alphadelta.core.condition.ConditionCode.OTHER_GOVERNORS;
import static org.alphadelta.core.condition.ConditionCode.OTHER_NETWORK;
import static org.alphadelta.core.condition.ConditionCode.TOO_FEW_PEERS;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.health.HealthSnapshot.Chain;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.wire.ForeignChain;

/** The conditions of a node's connections, and of its search for a genesis. */
final class PeerRules {
  private PeerRules() {}

  static Stream<Condition> evaluate(HealthSnapshot facts) {
    Optional<Condition> search =
        facts
            .search()
            .filter(s -> facts.peers().connected() > 0 && s.have() < s.pins().attestationsNeeded())
            .filter(s -> detectJoinProblem(facts).isEmpty())
            .map(s -> genesisSearchCondition(facts, s));
    return Stream.of(
            detectNoPeers(facts),
            search,
            detectJoinProblem(facts),
            detectMissingAttestations(facts),
            detectConflictingUpgradeCertificate(facts),
            detectUnreachableQuorum(facts).or(() -> detectMissingLinks(facts)),
            detectSentryDown(facts),
            detectSlowLinks(facts),
            detectValidatorsOverResourceQuota(facts),
            detectFullSlots(facts))
        .flatMap(Optional::stream);
  }

  private static Optional<Condition> detectJoinProblem(HealthSnapshot facts) {
    return facts
        .joining()
        .dispute()
        .map(
            dispute ->
                facts.nodeCondition(
                    ConditionCode.HISTORIES_DIFFER,
                    dispute.message() + "; this node trusts neither"))
        .or(
            () ->
                facts
                    .joining()
                    .missing()
                    .filter(what -> !awaitsSigner(facts))
                    .map(
                        what ->
                            facts
                                .nodeCondition(
                                    ConditionCode.JOIN_INCOMPLETE,
                                    "this node cannot join yet: it waits for "
                                        + what
                                        + describeMissingAttesters(facts))
                                .withValidators(facts.joining().unattested())));
  }

  private static String describeMissingAttesters(HealthSnapshot facts) {
    List<PublicKey> governors = facts.joining().unattested();
    return governors.isEmpty()
        ? ""
        : "; no attestation has arrived from " + ConditionRules.formatAddresses(facts, governors);
  }

  /**
   * A governor accepts a genesis only with its signer's attestation, which has its own conditions.
   */
  private static boolean awaitsSigner(HealthSnapshot facts) {
    return facts
        .machine()
        .signer()
        .filter(signer -> !signer.connected() || !signer.awaitingApproval().isEmpty())
        .isPresent();
  }

  /** Until the first block, the founders are still starting, and other conditions name them. */
  private static Optional<Condition> detectMissingAttestations(HealthSnapshot facts) {
    return facts
        .upgrades()
        .unattested()
        .filter(few -> facts.upgrades().height() > 0)
        .map(
            few ->
                facts
                    .nodeCondition(
                        ConditionCode.ATTESTATIONS_MISSING,
                        lenientFormat(
                            "no new node can join: the genesis needs the attestations of %s more of these %s founding governors: %s",
                            few.needed(),
                            few.founders().size(),
                            ConditionRules.formatAddresses(facts, few.founders())))
                    .with("needed", few.needed())
                    .with("missing", few.founders().size())
                    .withValidators(few.founders()));
  }

  private static Optional<Condition> detectConflictingUpgradeCertificate(HealthSnapshot facts) {
    return facts
        .joining()
        .contested()
        .map(
            why ->
                facts.nodeCondition(
                    ConditionCode.HISTORY_CONTESTED,
                    "a validly signed upgrade certificate contradicts the one that this node followed: "
                        + why.message()));
  }

  /** Returns the committees from which this node expects the next blocks of its current chains. */
  private static Stream<Committee> activeCommittees(HealthSnapshot facts) {
    return facts.chains().stream().filter(PeerRules::expectsBlocks).map(Chain::committee);
  }

  private static boolean expectsBlocks(Chain chain) {
    return chain.liveness().committee() > 0;
  }

  /** After a rotation, Delta names the validator by its previous key for a while. */
  private static boolean isSoleMember(HealthSnapshot facts, Chain chain) {
    return chain.committee().size() == 1
        && (chain.signing().isPresent()
            || facts.self().filter(chain.committee()::contains).isPresent());
  }

  /**
   * One peer is enough to follow a chain. A peer of another network counts only if there is no
   * other, because validators that part in an upgrade keep each other's addresses.
   */
  private static Optional<Condition> detectNoPeers(HealthSnapshot facts) {
    HealthSnapshot.Peers peers = facts.peers();
    boolean needsPeer =
        facts.search().isPresent()
            || facts.chains().stream()
                .filter(PeerRules::expectsBlocks)
                .anyMatch(chain -> !isSoleMember(facts, chain));
    if (peers.connected() > 0 || !needsPeer) {
      return Optional.empty();
    }
    Condition found =
        peers.foreign().isEmpty() || peers.fullPeers() > 0
            ? facts.nodeCondition(TOO_FEW_PEERS, describeUnreachablePeers(peers))
            : facts
                .nodeCondition(OTHER_NETWORK, describeForeignPeers(facts))
                .with("foreign", peers.foreign().size())
                .withNextStep(adviseOnForeignPeers(facts));
    return Optional.of(found.with("configured", peers.configured()));
  }

  private static String describeUnreachablePeers(HealthSnapshot.Peers peers) {
    if (peers.fullPeers() > 0) {
      return peers.fullPeers() == 1
          ? "this node has no peer: the one that it reaches is full"
          : "this node has no peer: the " + peers.fullPeers() + " that it reaches are full";
    }
    return peers.configured() == 0
        ? "this node has no peer, and none is configured"
        : "this node has no peer: it reaches none of the "
            + peers.configured()
            + " that are configured, and its log says why";
  }

  private static String describeForeignPeers(HealthSnapshot facts) {
    List<ForeignChain> foreign = facts.peers().foreign();
    return lenientFormat(
        "this %s node has no peer: %s of its %s configured peers refused it, and claim to run %s",
        facts.network(), foreign.size(), facts.peers().configured(), joinForeignChains(foreign));
  }

  private static String joinForeignChains(List<ForeignChain> chains) {
    return ConditionRules.joinTruncated(
        chains.stream().distinct().toList(), " or ", ForeignChain::description);
  }

  /** Returns the chains of refusing peers to which an upgrade may have led. */
  private static List<ForeignChain> findPossibleSuccessors(HealthSnapshot facts) {
    return Progression.isNeverUpgraded(facts.network())
        ? List.of()
        : facts.peers().foreign().stream().filter(ForeignChain::mayBeLater).toList();
  }

  /** A refusal proves nothing, so the node cannot tell a missed upgrade from a wrong peer. */
  private static String adviseOnForeignPeers(HealthSnapshot facts) {
    String check = "that adn.p2p.peers and the pin file belong to the same network.";
    if (findPossibleSuccessors(facts).isEmpty()) {
      return "Check " + check;
    }
    return "If this network has been upgraded, "
        + (facts.search().isPresent()
            ? UpgradeRules.PIN_NEW_CHAINS
            : "run " + UpgradeRules.FOLLOW_NODE + " with a node of the new chains.")
        + " Otherwise check "
        + check;
  }

  /** Nodes that have missed the same upgrade are each other's peers, and see only a stall. */
  static String describePossibleUpgrade(HealthSnapshot facts) {
    List<ForeignChain> later = findPossibleSuccessors(facts);
    return facts.peers().connected() == 0
            || later.isEmpty()
            || facts.upgrades().missed().isPresent()
        ? ""
        : lenientFormat(
            "; configured peers claim to run %s, so if this network has been upgraded, run %s with one of them",
            joinForeignChains(later), UpgradeRules.FOLLOW_NODE);
  }

  private static Condition genesisSearchCondition(
      HealthSnapshot facts, HealthSnapshot.Search search) {
    Pins pins = search.pins();
    String pinned =
        lenientFormat(
            "no genesis of %s g%s yet: attestations by pinned governors: %s",
            pins.network(), pins.generation(), search.progress());
    String own =
        facts.self().filter(pins.governors()::contains).isPresent()
                && search.have() + 1 == pins.attestationsNeeded()
            ? "; if this validator's own is missing, stop the node and run 'adn genesis import'"
            : "";
    Condition found =
        search.unpinned().isEmpty()
            ? facts
                .nodeCondition(GENESIS_MISSING, pinned + describeMissingAttesters(facts) + own)
                .withValidators(facts.joining().unattested())
            : facts
                .nodeCondition(
                    OTHER_GOVERNORS,
                    pinned
                        + "; peers offer a genesis from governors that are not in the pin file: "
                        + ConditionRules.formatAddresses(facts, search.unpinned()))
                .with("unpinned", search.unpinned().size());
    return found
        .with("have", search.have())
        .with("needed", pins.attestationsNeeded())
        .with("pinned", pins.governors().size());
  }

  private static Optional<Condition> detectUnreachableQuorum(HealthSnapshot facts) {
    return ownCommittees(facts)
        .flatMap(own -> detectUnreachableQuorum(facts, facts.self().orElseThrow(), own).stream())
        .findFirst();
  }

  private static Stream<Committee> ownCommittees(HealthSnapshot facts) {
    return facts.self().stream()
        .flatMap(self -> activeCommittees(facts).filter(one -> one.contains(self)));
  }

  private static Optional<Condition> detectUnreachableQuorum(
      HealthSnapshot facts, PublicKey self, Committee committee) {
    List<PublicKey> absent =
        committee.keys().stream()
            .filter(key -> !key.equals(self) && !facts.peers().validators().contains(key))
            .toList();
    int connected = committee.size() - 1 - absent.size();
    long needed = Quorum.agreementNeeded(committee.size()) - 1;
    if (connected >= needed) {
      return Optional.empty();
    }
    String sentence =
        lenientFormat(
            "this validator is connected to %s of the %s others, and needs %s; not connected: %s",
            connected, committee.size() - 1, needed, ConditionRules.formatAddresses(facts, absent));
    return Optional.of(
        facts
            .nodeCondition(NO_COMMITTEE_PEERS, sentence)
            .with("connected", connected)
            .with("needed", needed)
            .withValidators(absent));
  }

  /** Only a member needs a connection to every other member. */
  private static Optional<Condition> detectMissingLinks(HealthSnapshot facts) {
    List<PublicKey> others =
        ownCommittees(facts)
            .limit(1)
            .flatMap(committee -> committee.keys().stream())
            .filter(key -> !facts.self().equals(Optional.of(key)))
            .toList();
    List<PublicKey> unreached =
        others.stream().filter(key -> !facts.peers().validators().contains(key)).toList();
    List<PublicKey> indirect = others.stream().filter(facts.peers().detoured()::contains).toList();
    List<String> parts = new ArrayList<>();
    if (!unreached.isEmpty()) {
      parts.add("does not reach " + ConditionRules.formatAddresses(facts, unreached));
    }
    if (!indirect.isEmpty()) {
      parts.add(
          "reaches "
              + ConditionRules.formatAddresses(facts, indirect)
              + " only through other validators");
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            facts
                .nodeCondition(
                    ConditionCode.LINKS_MISSING, "this validator " + String.join(", and ", parts))
                .with("unreached", unreached.size())
                .with("indirect", indirect.size())
                .withValidators(Stream.concat(unreached.stream(), indirect.stream()).toList()));
  }

  private static Optional<Condition> detectSlowLinks(HealthSnapshot facts) {
    return Optional.of(facts.peers().slow())
        .filter(links -> !links.isEmpty())
        .map(
            links ->
                facts
                    .nodeCondition(
                        ConditionCode.LINK_SLOW,
                        "pings take more than a second to "
                            + ConditionRules.joinTruncated(
                                links, "; ", link -> describe(facts, link)))
                    .with("slow", links.size())
                    .withValidators(
                        links.stream()
                            .flatMap(link -> link.members().stream().limit(1))
                            .distinct()
                            .toList()));
  }

  private static String describe(HealthSnapshot facts, HealthSnapshot.SlowLink link) {
    return (link.members().isEmpty()
            ? "node " + link.node().brief()
            : ConditionRules.formatAddresses(facts, link.members().subList(0, 1)))
        + link.relay().map(relay -> ", in a tunnel via node " + relay.brief()).orElse("")
        + (link.unclaimed()
            ? ", over an address that is listed without a key and not claimed"
            : "");
  }

  private static Optional<Condition> detectValidatorsOverResourceQuota(HealthSnapshot facts) {
    return Optional.of(facts.peers().exhausted())
        .filter(keys -> !keys.isEmpty())
        .map(
            keys ->
                facts
                    .nodeCondition(
                        ConditionCode.SHARE_EXHAUSTED,
                        "this node has closed connections of "
                            + ConditionRules.formatAddresses(facts, keys)
                            + " for taking more than a validator's share of memory or connection slots")
                    .withValidators(keys));
  }

  private static Optional<Condition> detectFullSlots(HealthSnapshot facts) {
    return facts
        .peers()
        .full()
        .map(
            slots ->
                facts
                    .nodeCondition(
                        ConditionCode.SLOTS_FULL,
                        lenientFormat(
                            "this node turns peers away, because its connection slots are taken: %s by validators, sentries and configured peers, and %s by untrusted peers, up to %s of them from one subnet",
                            slots.reserved(), slots.untrusted(), slots.largestSubnet()))
                    .with("reserved", slots.reserved())
                    .with("untrusted", slots.untrusted())
                    .with("largest_subnet", slots.largestSubnet()));
  }

  private static Optional<Condition> detectSentryDown(HealthSnapshot facts) {
    HealthSnapshot.Sentries own = facts.peers().sentries();
    String sentence =
        Stream.concat(
                own.absent().stream().map(key -> "sentry " + key.brief() + " is not connected"),
                own.unaware().stream()
                    .map(
                        key ->
                            "sentry "
                                + key.brief()
                                + " relays nothing: it lacks this node's key in adn.p2p.guarded-peers, or knows no validator"))
            .collect(Collectors.joining("; "));
    return sentence.isEmpty()
        ? Optional.empty()
        : Optional.of(
            facts
                .nodeCondition(ConditionCode.SENTRY_DOWN, sentence)
                .with("absent", own.absent().size())
                .with("not_relaying", own.unaware().size()));
  }
}
