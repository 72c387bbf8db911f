package org.alphadelta.node.health;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeOutlook;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeSchedule;
import org.alphadelta.protocol.governance.ChangeStatus;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.governance.ValidatorChanges;

/** The conditions of validator changes. */
final class CommitteeRules {
  private final HealthSnapshot facts;
  private final HealthSnapshot.Changes now;
  private final ValidatorChanges changes;

  private CommitteeRules(HealthSnapshot facts, HealthSnapshot.Changes now) {
    this.facts = facts;
    this.now = now;
    this.changes = now.state().changes();
  }

  static Stream<Condition> evaluate(HealthSnapshot facts) {
    return facts.changes().stream().flatMap(now -> new CommitteeRules(facts, now).detectAll());
  }

  private Stream<Condition> detectAll() {
    List<Condition> found = new ArrayList<>();
    changes.openChanges().forEach(open -> found.add(pendingChangeCondition(open)));
    changes.scheduled().ifPresent(scheduled -> found.addAll(scheduledChangeConditions(scheduled)));
    Stream.concat(changes.openChanges().stream(), changes.scheduled().stream())
        .flatMap(proposal -> detectUnsupportedRulesVersion(proposal).stream())
        .forEach(
            unknown -> {
              found.removeIf(
                  one ->
                      one.code() == ConditionCode.CHANGE_PENDING
                          && one.subject().equals(unknown.subject()));
              found.add(unknown);
            });
    if (!isMember()) {
      now.held().stream()
          .flatMap(key -> changes.findChangeThatRemoved(key).stream())
          .max(Comparator.comparingLong(ChangeProposal::closedAtHeight))
          .filter(end -> !isRotationToHeldKey(end.change()))
          .map(this::membershipEndedCondition)
          .ifPresent(found::add);
    }
    return found.stream();
  }

  /** Only a member receives the messages that show which validators are running. */
  private List<Condition> scheduledChangeConditions(ChangeProposal scheduled) {
    Condition usual = pendingChangeCondition(scheduled);
    return detectNextCommitteeLacksQuorum(scheduled)
        .filter(alarm -> isMember())
        .map(
            alarm ->
                usual.code() == ConditionCode.CHANGE_PENDING
                    ? List.of(alarm)
                    : List.of(alarm, usual))
        .orElse(List.of(usual));
  }

  private Condition pendingChangeCondition(ChangeProposal proposal) {
    ValidatorChange change = proposal.change();
    boolean own = change.member().filter(now.held()::contains).isPresent();
    if (own && change instanceof ValidatorChange.Rotate) {
      return isRotationToHeldKey(change)
          ? changeCondition(ConditionCode.CHANGE_PENDING, proposal, describeProgress(proposal))
          : changeCondition(
              ConditionCode.KEY_STOLEN,
              proposal,
              describeProgress(proposal) + ", and this node does not hold the new key");
    }
    if (own) {
      return changeCondition(
          ConditionCode.CHANGE_CONCERNS_VALIDATOR, proposal, describeProgress(proposal));
    }
    return now.held().stream().anyMatch(key -> proposal.awaitsVoteOf(key, now.committee()))
        ? changeCondition(
            ConditionCode.CHANGE_VOTE_NEEDED,
            proposal,
            describeProgress(proposal) + ", and this governor has not voted")
        : changeCondition(ConditionCode.CHANGE_PENDING, proposal, describeProgress(proposal));
  }

  private Optional<Condition> detectUnsupportedRulesVersion(ChangeProposal proposal) {
    String text =
        "needs a newer build, because this one has the rules only up to version "
            + RulesVersion.newest();
    return proposal
        .change()
        .newRulesVersion()
        .flatMap(RulesVersion::checkSupported)
        .map(unknown -> changeCondition(ConditionCode.RULES_UNKNOWN, proposal, text));
  }

  private Condition membershipEndedCondition(ChangeProposal end) {
    String when = "took effect at height " + end.effectiveHeight().orElseThrow();
    return end.change() instanceof ValidatorChange.Rotate
        ? changeCondition(
            ConditionCode.KEY_STOLEN, end, when + ", and this node does not hold the new key")
        : changeCondition(
            ConditionCode.VALIDATOR_REMOVED, end, when + ", so this node no longer signs on Alpha");
  }

  private Optional<Condition> detectNextCommitteeLacksQuorum(ChangeProposal scheduled) {
    Set<PublicKey> seen = new TreeSet<>(facts.peers().validators());
    seen.addAll(now.committee().keys());
    now.missing().forEach(seen::remove);
    seen.addAll(now.held());
    ChangeOutlook outlook =
        ChangeOutlook.of(scheduled, now.state(), now.committee(), now.height(), seen);
    if (outlook.hasRecentlySeenQuorum()) {
      return Optional.empty();
    }
    String why =
        lenientFormat(
            "leaves a committee that needs %s validators, but this node sees only %s; not seen: %s",
            outlook.quorumSize(),
            outlook.countRecentlySeenMembers(),
            ConditionRules.formatAddresses(facts, outlook.unseen()));
    return Optional.of(
        changeCondition(ConditionCode.NEW_QUORUM_MISSING, scheduled, why)
            .withValidators(outlook.unseen()));
  }

  private String describeProgress(ChangeProposal proposal) {
    if (proposal.status() == ChangeStatus.SCHEDULED) {
      return "takes effect at height " + proposal.effectiveHeight().orElseThrow();
    }
    if (proposal.change().needsNoVotes()) {
      return "waits for its turn";
    }
    if (proposal.hasWonParameterVote()) {
      return now.height() <= proposal.noticeEndsHeight()
          ? "has its votes; its notice ends at height "
              + facts.formatHeight(proposal.noticeEndsHeight())
          : "has served its notice, and expires unless it is approved by height "
              + facts.formatHeight(proposal.expiryHeight());
    }
    return lenientFormat(
        "has %s of %s Yes votes%s; voting ends at height %s",
        proposal.count(Ballot.YES),
        ChangeSchedule.votesNeeded(now.committee()),
        proposal.awaitsNewcomerSyncProof() ? " and awaits the new key's confirmation" : "",
        facts.formatHeight(proposal.votingEndsHeight()));
  }

  private Condition changeCondition(ConditionCode code, ChangeProposal proposal, String text) {
    String summary = proposal.change().summary(key -> new Address(facts.network(), key).toString());
    return Condition.of(
            code,
            proposal.id().hex(),
            facts.nowMillis(),
            lenientFormat("change %s (%s) %s", proposal.id().brief(), summary, text))
        .with("effective_height", proposal.effectiveHeight());
  }

  private boolean isRotationToHeldKey(ValidatorChange change) {
    return change instanceof ValidatorChange.Rotate rotate
        && now.held().contains(rotate.application().key());
  }

  private boolean isMember() {
    return now.held().stream().anyMatch(now.committee()::contains);
  }
}
