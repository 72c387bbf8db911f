package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent.GenesisRebuilt;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ParametersPinned;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessAttested;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.StatusRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.TallyRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteCast;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.YesDismissed;

/**
 * Checks the events of the journal stream {@code governor}. A proposal must be recorded before any
 * other event about it, and may be closed only once. Votes must fall within the voting period, and
 * a Yes vote cannot be changed. Each tally must match the preceding votes. A validator may report
 * its readiness only once per proposal.
 */
final class GovernorCheck implements SemanticCheck {
  private final RecordedGovernance before;
  private final Map<Hash, VoteCast> cast = new TreeMap<>();
  private final Map<Hash, ReadinessAttested> attested = new TreeMap<>();
  private final Map<Hash, GenesisRebuilt> rebuilt = new TreeMap<>();
  private final Set<Cid> pinned = new TreeSet<>();

  /** {@code before} must receive each event after this check. */
  GovernorCheck(RecordedGovernance before) {
    this.before = before;
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof GovernorEvent governor) {
      switch (governor) {
        case ProposalRecorded e -> checkProposalRecordedOnce(e, wrong);
        case VoteRecorded e -> checkVote(e, wrong);
        case ReadinessRecorded e -> checkReadinessRecordedOnce(e, wrong);
        case TallyRecorded e -> checkTally(e, wrong);
        case StatusRecorded e -> checkProposalClosedOnce(e, wrong);
        case VoteCast e -> checkOwnVote(e, wrong);
        case GovernorEvent.VoteAbandoned e -> {
          checkProposalKnown(e, e.proposal(), wrong);
          reportUnless(e.ballot() != Ballot.YES, wrong, "a Yes is abandoned, which is final");
        }
        case YesDismissed e -> {
          checkProposalKnown(e, e.proposal(), wrong);
          VoteCast dismissed = cast.remove(e.proposal());
          reportUnless(
              dismissed != null && dismissed.ballot() == Ballot.YES,
              wrong,
              "a Yes is dismissed that this validator had not cast");
        }
        case ReadinessAttested e -> checkOwnReadiness(e, wrong);
        case GenesisRebuilt e -> checkRebuiltGenesis(e, wrong);
        case ParametersPinned e -> {
          pinned.add(e.cid());
          reportUnless(e.size() > 0, wrong, "the pinned parameter file is empty");
        }
      }
    }
  }

  private void checkProposalRecordedOnce(ProposalRecorded e, Consumer<String> wrong) {
    Hash id = e.proposal().id();
    reportUnless(
        before.factsOf(id).recorded.isEmpty(),
        wrong,
        "proposal " + id + " is recorded a second time");
  }

  private void checkVote(VoteRecorded e, Consumer<String> wrong) {
    ProposalFacts facts = checkProposalKnown(e, e.proposal(), wrong);
    long height = e.cast().height();
    facts
        .proposal()
        .filter(open -> height < open.createdAtHeight() || height > open.votingEndsHeight())
        .ifPresent(
            open ->
                wrong.accept(
                    lenientFormat(
                        "found a vote at height %s, expected %s to %s",
                        height, open.createdAtHeight(), open.votingEndsHeight())));
    RecordedEvent<VoteRecorded> replaced = facts.votes.get(e.voter());
    if (replaced != null) {
      VoteRecorded old = replaced.event();
      reportUnless(
          old.cast().ballot() != Ballot.YES,
          wrong,
          "the vote " + e.cast().ballot() + " of " + e.voter() + " follows a Yes, which is final");
      reportUnless(
          old.role() == e.role(),
          wrong,
          "voter " + e.voter() + " changed its role between two votes");
      reportUnless(
          old.cast().height() <= height,
          wrong,
          "the vote has a lower height than the vote that it replaces");
    }
  }

  private void checkReadinessRecordedOnce(ReadinessRecorded e, Consumer<String> wrong) {
    boolean isFirst = !checkProposalKnown(e, e.proposal(), wrong).ready.containsKey(e.voter());
    reportUnless(isFirst, wrong, "the readiness of " + e.voter() + " is recorded twice");
  }

  private void checkTally(TallyRecorded e, Consumer<String> wrong) {
    ProposalFacts facts = checkProposalKnown(e, e.proposal(), wrong);
    BallotCount governors = facts.countBallots(Role.GOVERNOR);
    BallotCount publics = facts.countBallots(Role.PUBLIC);
    reportUnless(
        e.governors().equals(governors) && e.publics().equals(publics),
        wrong,
        lenientFormat(
            "the tally is %s, but the preceding votes add up to %s",
            describe(e.governors(), e.publics()), describe(governors, publics)));
  }

  private static String describe(BallotCount governors, BallotCount publics) {
    return lenientFormat(
        "governors (%s) and public validators (%s)", describe(governors), describe(publics));
  }

  private static String describe(BallotCount count) {
    return lenientFormat("%s yes, %s no, %s abstain", count.yes(), count.no(), count.abstain());
  }

  private void checkProposalClosedOnce(StatusRecorded e, Consumer<String> wrong) {
    boolean isOpen = checkProposalKnown(e, e.proposal(), wrong).status.isEmpty();
    reportUnless(
        e.status() != ProposalStatus.OPEN, wrong, "a proposal's status changes back to open");
    reportUnless(isOpen, wrong, "proposal " + e.proposal() + " is closed a second time");
  }

  /**
   * Checks a vote that this validator cast. Before a Yes vote, the journal must show that the node
   * stored the proposal's two parameter files and rebuilt the proposed genesis from them.
   */
  private void checkOwnVote(VoteCast e, Consumer<String> wrong) {
    Optional<ProposalTerms> terms =
        checkProposalKnown(e, e.proposal(), wrong).proposal().map(Proposal::terms);
    if (e.ballot() == Ballot.YES && terms.isPresent()) {
      reportUnless(
          pinned.containsAll(terms.get().parameterFiles()),
          wrong,
          "this validator voted Yes without having both parameter files");
      GenesisRebuilt own = rebuilt.get(e.proposal());
      reportUnless(
          own != null && own.matches(),
          wrong,
          "this validator voted Yes without having rebuilt a matching genesis");
    }
    VoteCast last = cast.put(e.proposal(), e);
    reportUnless(
        last == null || last.ballot() != Ballot.YES || !last.voter().equals(e.voter()),
        wrong,
        "this validator voted " + e.ballot() + " after voting Yes, which is final");
  }

  private void checkOwnReadiness(ReadinessAttested e, Consumer<String> wrong) {
    checkProposalKnown(e, e.proposal(), wrong);
    ReadinessAttested last = attested.put(e.proposal(), e);
    reportUnless(
        last == null || !last.voter().equals(e.voter()),
        wrong,
        "this validator attested readiness twice");
    GenesisRebuilt own = rebuilt.get(e.proposal());
    reportUnless(
        own != null && own.alpha().equals(e.alpha()) && own.delta().equals(e.delta()),
        wrong,
        "this validator attested readiness for a genesis that it had not rebuilt");
  }

  private void checkRebuiltGenesis(GenesisRebuilt e, Consumer<String> wrong) {
    rebuilt.put(e.proposal(), e);
    Optional<ProposalTerms> terms =
        checkProposalKnown(e, e.proposal(), wrong).proposal().map(Proposal::terms);
    if (terms.isPresent()) {
      boolean matches =
          terms.get().alphaExpectedHash().equals(e.alpha())
              && terms.get().deltaExpectedHash().equals(e.delta());
      reportUnless(
          matches == e.matches(),
          wrong,
          "the event says matches="
              + e.matches()
              + ", but comparing its genesis hashes with the proposal gives "
              + matches);
    }
  }

  /** Checks that an event's proposal was recorded on the same chain, and returns its facts. */
  private ProposalFacts checkProposalKnown(
      GovernorEvent event, Hash proposal, Consumer<String> wrong) {
    ProposalFacts facts = before.factsOf(proposal);
    Hash chain = facts.recorded.map(recorded -> recorded.event().chain()).orElse(event.chain());
    reportUnless(
        chain.equals(event.chain()),
        wrong,
        lenientFormat(
            "the event refers to chain %s, but its proposal belongs to chain %s",
            event.chain(), chain));
    reportUnless(
        facts.recorded.isPresent(),
        wrong,
        "the event refers to proposal " + proposal + ", which was not recorded before");
    return facts;
  }

  private static void reportUnless(boolean holds, Consumer<String> wrong, String what) {
    if (!holds) {
      wrong.accept(what);
    }
  }
}
