package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;
import static org.alphadelta.core.condition.ConditionCode.CHAIN_STALLED;
import static org.alphadelta.core.condition.ConditionCode.EVIDENCE_FOUND;
import static org.alphadelta.core.condition.ConditionCode.NODE_BEHIND;
import static org.alphadelta.core.condition.ConditionCode.NOT_SIGNING;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Durations;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.chain.monitor.LivenessTracker;
import org.alphadelta.node.health.HealthSnapshot.Chain;
import org.alphadelta.protocol.consensus.signing.DisabledReason;
import org.alphadelta.protocol.ledger.BlockAge;

/** The conditions of consensus: stalls, a node that lags or does not sign, and evidence. */
final class ChainRules {
  private ChainRules() {}

  static Stream<Condition> evaluate(HealthSnapshot facts) {
    return Stream.concat(
        facts.chains().stream()
            .flatMap(
                c ->
                    Stream.of(
                        detectStall(facts, c),
                        detectLag(facts, c),
                        detectPermanentSigningBan(facts, c).or(() -> detectNotSigning(facts, c))))
            .flatMap(Optional::stream),
        Stream.concat(detectNoFaultToleranceLeft(facts).stream(), detectEvidence(facts).stream()));
  }

  /**
   * Both chains have the same validators, so they share one condition. Old blocks say nothing about
   * the present.
   */
  private static Optional<Condition> detectNoFaultToleranceLeft(HealthSnapshot facts) {
    return facts.chains().stream()
        .filter(chain -> !chain.liveness().stalled() && detectLag(facts, chain).isEmpty())
        .flatMap(chain -> detectNoFaultToleranceLeft(facts, chain).stream())
        .findFirst();
  }

  private static Optional<Condition> detectNoFaultToleranceLeft(HealthSnapshot facts, Chain chain) {
    List<PublicKey> absent = chain.liveness().notSigning();
    int size = chain.committee().size();
    int signing = size - absent.size();
    if (chain.committee().toleratedFaults() == 0 || Quorum.membersAboveQuorum(signing, size) > 0) {
      return Optional.empty();
    }
    String sentence =
        lenientFormat(
            "one more failure stalls %s: %s of %s validators sign, and a block needs %s; not signing: %s",
            chain.name(),
            signing,
            size,
            Quorum.agreementNeeded(size),
            ConditionRules.formatAddresses(facts, absent) + describeSlowLinks(facts, chain));
    return Optional.of(
        Condition.of(ConditionCode.MARGIN_LOST, Condition.NODE, facts.nowMillis(), sentence)
            .with("signing", signing)
            .with("needed", Quorum.agreementNeeded(size))
            .with("committee", size)
            .withValidators(absent));
  }

  private static Optional<Condition> detectStall(HealthSnapshot facts, Chain chain) {
    Liveness now = chain.liveness();
    if (!now.stalled()) {
      return Optional.empty();
    }
    if (chain.gap().isReportedByMostPeers()) {
      return Optional.of(blocksPrunedCondition(facts, chain));
    }
    if (waitsForPrunedChain(facts, chain)) {
      return Optional.empty();
    }

    Optional<String> own =
        facts.machine().whyMessagesAreUnread().map(why -> "on this node, " + why);
    String sentence =
        lenientFormat(
            "%s is stalled at height %s: no block for %s; %s",
            chain.name(),
            chain.height(),
            Durations.format(now.idleMillis()),
            own.orElseGet(
                () ->
                    describeStallCause(facts, chain)
                        + describeSlowLinks(facts, chain)
                        + PeerRules.describePossibleUpgrade(facts)
                        + (chain.gap().pruned() > 0 ? "; " + describePrunedPeers(chain) : "")));
    return Optional.of(
        Condition.of(CHAIN_STALLED, chain.name(), facts.nowMillis() - now.idleMillis(), sentence)
            .with("height", chain.height())
            .with("idle_seconds", now.idleMillis() / 1000)
            .with("online", now.countOnline())
            .with("not_voting", now.notVoting().size())
            .with("needed", Quorum.agreementNeeded(now.committee()))
            .with("committee", now.committee())
            .withValidators(own.isPresent() ? List.of() : now.notSigning()));
  }

  private static Condition blocksPrunedCondition(HealthSnapshot facts, Chain chain) {
    String sentence =
        lenientFormat(
            "this node is stuck at height %s of %s: %s",
            chain.height(), chain.name(), describePrunedPeers(chain));
    return Condition.of(ConditionCode.BLOCKS_PRUNED, chain.name(), facts.nowMillis(), sentence)
        .with("height", chain.height())
        .with("pruned_peers", chain.gap().pruned());
  }

  private static String describePrunedPeers(Chain chain) {
    return lenientFormat(
        "%s of %s peers say that they are ahead but no longer have block %s",
        chain.gap().pruned(), chain.gap().peers(), chain.height() + 1);
  }

  /** Delta cannot advance without Alpha's blocks, even if the peers have all of its own. */
  private static boolean waitsForPrunedChain(HealthSnapshot facts, Chain chain) {
    return chain.catchUp().blocks() > 0
        && facts.chains().stream().anyMatch(other -> other.gap().isReportedByMostPeers());
  }

  private static String describeStallCause(HealthSnapshot facts, Chain chain) {
    Liveness now = chain.liveness();
    if (now.countOnline() == 0
        && now.missing().stream().allMatch(m -> m.silentMillis().isEmpty())) {
      return "this node has not heard from any validator directly, so it may be cut off";
    }
    if (areAllOtherValidatorsAbsent(facts, chain) && now.notVoting().isEmpty()) {
      return "this node receives nothing from any other validator: it is cut off, or they are all down";
    }
    StringBuilder text =
        new StringBuilder(
            lenientFormat(
                "%s of %s validators online, %s needed",
                now.countOnline(), now.committee(), Quorum.agreementNeeded(now.committee())));
    if (!now.missing().isEmpty()) {
      text.append("; missing: ")
          .append(
              ConditionRules.joinTruncated(
                  now.missing(), ", ", one -> describeLastSeen(facts, one)));
    }
    if (!now.notVoting().isEmpty()) {
      text.append("; online, but no vote has arrived from: ")
          .append(ConditionRules.formatAddresses(facts, now.notVoting()));
    } else if (chain.round() > 0 && Quorum.isConsensusQuorum(now.countOnline(), now.committee())) {
      text.append("; they have not agreed on a block in ").append(chain.round() + 1);
      text.append(" rounds");
    }
    if (!blamableValidators(facts, chain).equals(now.notSigning())) {
      text.append("; this node's own links may be the reason");
    }
    return text.toString();
  }

  /** One fault of this node is more likely than a fault of each of several others. */
  private static boolean areAllOtherValidatorsAbsent(HealthSnapshot facts, Chain chain) {
    List<PublicKey> others =
        chain.committee().keys().stream()
            .filter(key -> !facts.self().equals(Optional.of(key)))
            .toList();
    return others.size() > 1 && chain.liveness().notSigning().containsAll(others);
  }

  /** A node that does not vote may never have had a connection to a working validator. */
  private static List<PublicKey> blamableValidators(HealthSnapshot facts, Chain chain) {
    if (areAllOtherValidatorsAbsent(facts, chain)) {
      return List.of();
    }
    Liveness now = chain.liveness();
    return now.notSigning().stream()
        .filter(
            key ->
                chain.signing().isPresent()
                    || !now.missing().contains(new Liveness.Missing(key, Optional.empty())))
        .toList();
  }

  /**
   * Removes the validators from a stall that this node cannot blame. {@link InhibitionRules} needs
   * them all, and comes first.
   */
  static Condition withOnlyBlamable(HealthSnapshot facts, Condition found) {
    return facts.chains().stream()
        .filter(any -> found.code() == CHAIN_STALLED && !found.validators().isEmpty())
        .filter(chain -> chain.name().equals(found.subject()))
        .findFirst()
        .map(chain -> found.withValidators(blamableValidators(facts, chain)))
        .orElse(found);
  }

  private static String describeSlowLinks(HealthSnapshot facts, Chain chain) {
    List<PublicKey> slow =
        chain.committee().keys().stream()
            .filter(
                key -> facts.peers().slow().stream().anyMatch(link -> link.members().contains(key)))
            .toList();
    return slow.isEmpty()
        ? ""
        : "; the network may be at fault, because this node has only slow links to "
            + ConditionRules.formatAddresses(facts, slow);
  }

  private static String describeLastSeen(HealthSnapshot facts, Liveness.Missing one) {
    return new Address(facts.network(), one.validator())
        + one.silentMillis()
            .map(silent -> " (last seen " + Durations.format(silent) + " ago)")
            .orElse(" (not seen since this node started)");
  }

  private static Optional<Condition> detectLag(HealthSnapshot facts, Chain chain) {
    if (chain.liveness().stalled() && !chain.freshness().isDisputedOrBelowCheckpoint()) {
      return Optional.empty();
    }
    Freshness freshness = chain.freshness();
    Optional<Long> ageSeconds =
        BlockAge.of(freshness.ageMillis() - chain.clockAheadMillis()).map(age -> age / 1000);
    String progress =
        describeLag(chain.catchUp(), ageSeconds) + describeCatchUpRate(chain.catchUp());
    String sentence;
    if (freshness.isDisputedOrBelowCheckpoint()) {
      sentence = freshness.sentence() + (chain.height() > 0 ? "; " + progress : "");
    } else if (freshness.isBehind(chain.clockAheadMillis())) {
      sentence = progress;

    } else {
      return Optional.empty();
    }
    HealthSnapshot.CatchUp now = chain.catchUp();
    return Optional.of(
        Condition.of(
                NODE_BEHIND,
                chain.name(),
                facts.nowMillis(),
                chain.name() + " is at height " + chain.height() + ": " + sentence)
            .with("height", chain.height())
            .with("behind_seconds", ageSeconds)
            .with("behind_blocks", Optional.of(now.blocks()).filter(blocks -> blocks > 0))
            .with("blocks_per_minute", now.blocksPerMinute())
            .with("seconds_left", now.secondsLeft()));
  }

  private static String describeLag(HealthSnapshot.CatchUp now, Optional<Long> ageSeconds) {
    String age =
        "newest block is "
            + ageSeconds
                .map(seconds -> Durations.format(1000 * seconds) + " old")
                .orElse("from the future");
    return now.blocks() > 0
        ? "this node is " + now.blocks() + " blocks behind its peers, and its " + age
        : "this node's " + age;
  }

  private static String describeCatchUpRate(HealthSnapshot.CatchUp now) {
    String outlook =
        now.secondsLeft()
            .map(left -> ", and should catch up in about " + Durations.format(1000 * left))
            .orElse(now.blocks() > 0 ? ", and does not gain on them" : "");
    return now.blocksPerMinute()
        .map(pace -> "; it executes " + pace + " blocks a minute" + outlook)
        .orElse("");
  }

  private static Optional<Condition> detectPermanentSigningBan(HealthSnapshot facts, Chain chain) {
    return chain
        .signing()
        .flatMap(HealthSnapshot.Signing::disabled)
        .map(
            disabled ->
                Condition.of(
                        ConditionCode.CHAIN_BARRED,
                        chain.name(),
                        facts.nowMillis(),
                        lenientFormat(
                            "this validator never signs on %s again, because %s; %s",
                            chain.name(), disabled.reason(), describeRemedy(disabled)))
                    .with("height", chain.height()));
  }

  private static String describeRemedy(DisabledReason disabled) {
    return switch (disabled) {
      case RECOVERED_LATER ->
          "if the node does not move to them, run "
              + UpgradeRules.FOLLOW_NODE
              + " with one of their nodes";
      case STOPPED -> "go on with the relaunch in docs/runbooks/lost-quorum.md";
    };
  }

  private static Optional<Condition> detectNotSigning(HealthSnapshot facts, Chain chain) {
    return chain
        .signing()
        .flatMap(
            own ->
                whyNotSigning(facts, chain, own)
                    .map(why -> Condition.of(NOT_SIGNING, chain.name(), facts.nowMillis(), why))
                    .or(() -> detectMissingVotes(facts, chain))
                    .map(found -> found.with("height", chain.height()))
                    .map(found -> found.with("signed_height", own.signedHeight())));
  }

  private static Optional<String> whyNotSigning(
      HealthSnapshot facts, Chain chain, HealthSnapshot.Signing own) {
    // A node that is catching up passes heights of keys that have left since.
    if (own.missingKey().isPresent() && detectLag(facts, chain).isEmpty()) {
      return Optional.of(
          lenientFormat(
              "%s needs this validator's key %s, whose file is missing; restore it into keys/ and restart the node",
              chain.name(), own.missingKey().get().brief()));
    }
    if (chain.height() < own.withheldHeight()) {
      return Optional.of(
          lenientFormat(
              "this validator signs nothing on %s until the other validators have made block %s,"
                  + " because its watermark was raised",
              chain.name(), own.withheldHeight()));
    }
    if (chain.liveness().stalled() && own.votedHeight() > chain.height() + 1) {
      return Optional.of(
          lenientFormat(
              "this validator has already signed at height %s of %s, but this node has only %s blocks; connect a peer that has the rest, or see docs/runbooks/restore.md",
              own.votedHeight(), chain.name(), chain.height()));
    }
    return Optional.empty();
  }

  /** A stall, a lag and a raised watermark have conditions of their own. */
  private static Optional<Condition> detectMissingVotes(HealthSnapshot facts, Chain chain) {
    long withheld = chain.signing().map(HealthSnapshot.Signing::withheldHeight).orElse(0L);
    if (chain.liveness().stalled()
        || chain.freshness().isBehind(chain.clockAheadMillis())
        || chain.height() - withheld < LivenessTracker.MISSED_BLOCKS) {
      return Optional.empty();
    }
    String links =
        SigningRules.isConnectedToQuorum(facts, chain)
            ? "; it is connected to enough validators"
            : "; it is connected to too few validators, and only downloads the final blocks";
    return SigningRules.judgeValidator(facts, chain)
        .filter(own -> own.verdict() == Verdict.NO)
        .map(
            own ->
                Condition.of(
                    ConditionCode.NO_RECENT_VOTE,
                    chain.name(),
                    facts.nowMillis(),
                    own.sentence() + links));
  }

  private static Optional<Condition> detectEvidence(HealthSnapshot facts) {
    List<PublicKey> offenders = facts.offenders();
    if (offenders.isEmpty()) {
      return Optional.empty();
    }
    boolean own = facts.self().filter(offenders::contains).isPresent();
    String sentence =
        "found conflicting signatures of "
            + ConditionRules.formatAddresses(facts, offenders)
            + (own ? "; this validator's key is among them" : "");
    return Optional.of(
        Condition.of(EVIDENCE_FOUND, Condition.NODE, facts.nowMillis(), sentence)
            .with("offenders", offenders.size())
            .withValidators(offenders));
  }
}
