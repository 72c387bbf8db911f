package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.Decision;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.StatusRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.TallyRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalApproved;

/**
 * What a journal says about one upgrade proposal. {@link RecordedGovernance} fills the fields. They
 * can be checked against the approval rules, and against an upgrade certificate, which contains the
 * signed votes and so cannot be forged.
 */
final class ProposalFacts {
  Optional<RecordedEvent<ProposalRecorded>> recorded = Optional.empty();
  Optional<TallyRecorded> tally = Optional.empty();
  Optional<RecordedEvent<StatusRecorded>> status = Optional.empty();
  Optional<RecordedEvent<RatifierEvent>> decision = Optional.empty();

  /** The last vote of each voter. */
  final Map<PublicKey, RecordedEvent<VoteRecorded>> votes = new TreeMap<>();

  final Map<PublicKey, RecordedEvent<ReadinessRecorded>> ready = new TreeMap<>();

  /** Every ballot that this validator has decided to cast. */
  final Set<Ballot> ownBallots = EnumSet.noneOf(Ballot.class);

  Optional<Proposal> proposal() {
    return recorded.map(journaled -> journaled.event().proposal());
  }

  Optional<RecordedEvent<ProposalApproved>> approval() {
    return decision.flatMap(
        journaled ->
            journaled.event() instanceof ProposalApproved approved
                ? Optional.of(new RecordedEvent<>(journaled.at(), approved))
                : Optional.empty());
  }

  /** Returns whether the proposal has ended without approval. */
  boolean hasFailed() {
    return status
        .filter(journaled -> journaled.event().status() != ProposalStatus.APPROVED)
        .isPresent();
  }

  /**
   * Returns whether both the submission and the approval are recorded, and so all votes must be.
   */
  boolean hasSubmissionAndApproval() {
    return recorded.isPresent() && status.isPresent() && !hasFailed();
  }

  BallotCount countBallots(Role role) {
    BallotCount count = BallotCount.NONE;
    for (RecordedEvent<VoteRecorded> vote : votes.values()) {
      if (vote.event().role() == role) {
        count = count.plus(vote.event().cast().ballot());
      }
    }
    return count;
  }

  /** Reports a voter that lacks its recorded role in the committee. Returns whether it has it. */
  static boolean checkVoterRole(
      RecordedEvent<VoteRecorded> vote, Committee committee, Findings findings) {
    VoteRecorded cast = vote.event();
    boolean isMember = committee.role(cast.voter()).equals(Optional.of(cast.role()));
    if (!isMember) {
      findings.addWrong(
          vote.at(),
          "voter " + cast.voter() + " is not a " + cast.role() + " member of the committee");
    }
    return isMember;
  }

  /**
   * Checks that the votes justify an approval. The thresholds depend on the whole committee, which
   * is reconstructed as the Yes voters plus the validators that stay on the old chain. Requires
   * {@link #hasSubmissionAndApproval}.
   */
  void checkVotesJustifyApproval(RecordedEvent<ProposalApproved> approval, Findings findings) {
    Committee remaining = approval.event().stayers();
    List<Member> members = new ArrayList<>(remaining.members());
    SortedSet<PublicKey> yes = new TreeSet<>();
    boolean isConsistent = true;
    for (RecordedEvent<VoteRecorded> vote : votes.values()) {
      VoteRecorded cast = vote.event();
      if (cast.cast().ballot() != Ballot.YES) {
        isConsistent &= checkVoterRole(vote, remaining, findings);
      } else if (remaining.contains(cast.voter())) {
        isConsistent = false;
        findings.addWrong(
            vote.at(),
            "validator "
                + cast.voter()
                + " voted Yes but is listed among the remaining validators");
      } else {
        yes.add(cast.voter());
        members.add(new Member(cast.voter(), cast.role()));
      }
    }
    if (isConsistent) {
      recheckApprovalRules(
          approval.event(),
          Committee.of(members),
          yes,
          what -> findings.addWrong(approval.at(), what));
    }
  }

  private void recheckApprovalRules(
      ProposalApproved approved,
      Committee committee,
      SortedSet<PublicKey> yes,
      Consumer<String> wrong) {
    ProposalTerms terms = proposal().orElseThrow().terms();
    SortedSet<PublicKey> committed = new TreeSet<>(yes);
    committed.retainAll(terms.successor().keys());
    if (terms.readinessRequired()) {
      committed.removeIf(
          key ->
              Optional.ofNullable(ready.get(key))
                  .filter(
                      journaled ->
                          Approval.reportsExpectedGenesis(terms, journaled.event().readiness()))
                  .isEmpty());
    }
    Approval counted = Approval.of(terms, committee, yes, committed);
    for (Approval.Rule rule : counted.rules()) {
      if (!rule.ok()) {
        wrong.accept(
            lenientFormat(
                "the proposal was approved although rule %s counted %s and needs %s",
                rule.name(), rule.have(), rule.need()));
      }
    }
    if (approved.height() != terms.activationHeight()) {
      wrong.accept(
          lenientFormat(
              "the proposal was approved at height %s, expected %s",
              approved.height(), terms.activationHeight()));
    }
    if (approved
        .decision()
        .filter(said -> !said.equals(Decision.of(counted, committee)))
        .isPresent()) {
      wrong.accept("the rule results in the decision do not match the recorded votes");
    }
  }

  void compare(UpgradeCertificate certificate, Findings findings) {
    if (proposal().filter(known -> !known.terms().equals(certificate.terms())).isPresent()) {
      findings.addWrong(
          recorded.orElseThrow().at(),
          "the proposal's terms differ from those in the upgrade certificate");
    }
    Optional<RecordedEvent<ProposalApproved>> approval = approval();
    if (approval.isPresent()
        && !(approval.get().event().block().equals(certificate.activation().hash())
            && approval.get().event().stayers().equals(certificate.stayers()))) {
      findings.addWrong(
          approval.get().at(),
          "the block or the remaining validators differ from those in the upgrade certificate");
    }
    compareVotes(certificate, findings);
  }

  /**
   * Each voter must be in the certificate's committee, and the Yes votes must be the signed ones.
   */
  private void compareVotes(UpgradeCertificate certificate, Findings findings) {
    Map<PublicKey, Hash> signed = new TreeMap<>();
    certificate.yesVotes().forEach(v -> signed.put(v.transaction().sender(), v.id()));
    for (RecordedEvent<VoteRecorded> vote : votes.values()) {
      CastBallot cast = vote.event().cast();
      Optional<Hash> certified = Optional.ofNullable(signed.remove(vote.event().voter()));
      Optional<Hash> claimed =
          cast.ballot() == Ballot.YES ? Optional.of(cast.transaction()) : Optional.empty();
      if (checkVoterRole(vote, certificate.committee(), findings) && !certified.equals(claimed)) {
        findings.addWrong(
            vote.at(),
            lenientFormat(
                "the recorded vote %s of %s contradicts the signed votes in the upgrade certificate",
                cast.ballot(), vote.event().voter()));
      }
    }
    if (hasSubmissionAndApproval() && !signed.isEmpty()) {
      findings.addWrong(
          status.orElseThrow().at(),
          "the journal lacks Yes votes that the upgrade certificate contains, from "
              + signed.keySet());
    }
  }
}
