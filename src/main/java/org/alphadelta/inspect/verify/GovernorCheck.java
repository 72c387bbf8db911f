package org.alphadelta.inspect.verify;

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
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.BallotCount;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorEvent.GenesisRebuilt;
import org.alphadelta.governance.GovernorEvent.ParametersPinned;
import org.alphadelta.governance.GovernorEvent.ProposalRecorded;
import org.alphadelta.governance.GovernorEvent.ReadinessAttested;
import org.alphadelta.governance.GovernorEvent.ReadinessRecorded;
import org.alphadelta.governance.GovernorEvent.StatusRecorded;
import org.alphadelta.governance.GovernorEvent.TallyRecorded;
import org.alphadelta.governance.GovernorEvent.VoteCast;
import org.alphadelta.governance.GovernorEvent.VoteRecorded;
import org.alphadelta.governance.GovernorEvent.YesDismissed;
import org.alphadelta.governance.Proposal;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.journal.JournalRecord;

/**
 * Checks the events of the journal stream {@code governor}. A proposal must be recorded before any
 * other event about it, and may be closed only once. Votes must fall within the voting period, and
 * a Yes vote cannot be changed. Each tally must match the preceding votes. A validator may report
 * its readiness only once per proposal.
 */
final class GovernorCheck implements SemanticCheck {
  private final RecordedGovernance before;
  private final Map<Hash, Ballot> cast = new TreeMap<>();
  private final Set<Hash> attested = new TreeSet<>();
  private final Map<Hash, GenesisRebuilt> rebuilt = new TreeMap<>();
  private final Set<Cid> pinned = new TreeSet<>();

  /** {@code before} must receive each event after this check. */
  GovernorCheck(RecordedGovernance before) {
    this.before = before;
  }

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof GovernorEvent governor) {
      switch (governor) {
        case ProposalRecorded e -> proposal(e, wrong);
        case VoteRecorded e -> vote(e, wrong);
        case ReadinessRecorded e -> readiness(e, wrong);
        case TallyRecorded e -> tally(e, wrong);
        case StatusRecorded e -> status(e, wrong);
        case VoteCast e -> ownVote(e, wrong);
        case YesDismissed e -> {
          known(e, e.proposal(), wrong);
          require(
              cast.remove(e.proposal()) == Ballot.YES,
              wrong,
              "a Yes is dismissed that this validator had not cast");
        }
        case ReadinessAttested e -> ownReadiness(e, wrong);
        case GenesisRebuilt e -> rebuilt(e, wrong);
        case ParametersPinned e -> {
          pinned.add(e.cid());
          require(e.size() > 0, wrong, "the pinned parameter file is empty");
        }
      }
    }
  }

  private void proposal(ProposalRecorded e, Consumer<String> wrong) {
    Hash id = e.proposal().id();
    require(
        before.of(id).recorded.isEmpty(), wrong, "proposal " + id + " is recorded a second time");
  }

  private void vote(VoteRecorded e, Consumer<String> wrong) {
    ProposalFacts facts = known(e, e.proposal(), wrong);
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
      require(
          old.cast().ballot() != Ballot.YES,
          wrong,
          "the vote " + e.cast().ballot() + " of " + e.voter() + " follows a Yes, which is final");
      require(
          old.role() == e.role(),
          wrong,
          "voter " + e.voter() + " changed its role between two votes");
      require(
          old.cast().height() <= height,
          wrong,
          "the vote has a lower height than the vote that it replaces");
    }
  }

  private void readiness(ReadinessRecorded e, Consumer<String> wrong) {
    boolean isFirst = !known(e, e.proposal(), wrong).ready.containsKey(e.voter());
    require(isFirst, wrong, "the readiness of " + e.voter() + " is recorded twice");
  }

  private void tally(TallyRecorded e, Consumer<String> wrong) {
    ProposalFacts facts = known(e, e.proposal(), wrong);
    BallotCount governors = facts.count(Role.GOVERNOR);
    BallotCount publics = facts.count(Role.PUBLIC);
    require(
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

  private void status(StatusRecorded e, Consumer<String> wrong) {
    boolean isOpen = known(e, e.proposal(), wrong).status.isEmpty();
    require(e.status() != ProposalStatus.OPEN, wrong, "a proposal's status changes back to open");
    require(isOpen, wrong, "proposal " + e.proposal() + " is closed a second time");
  }

  /**
   * Checks a vote that this validator cast. Before a Yes vote, the journal must show that the node
   * stored the proposal's two parameter files and rebuilt the proposed genesis from them.
   */
  private void ownVote(VoteCast e, Consumer<String> wrong) {
    Optional<ProposalTerms> terms = known(e, e.proposal(), wrong).proposal().map(Proposal::terms);
    if (e.ballot() == Ballot.YES && terms.isPresent()) {
      require(
          pinned.containsAll(terms.get().parameterFiles()),
          wrong,
          "this validator voted Yes without having both parameter files");
      GenesisRebuilt own = rebuilt.get(e.proposal());
      require(
          own != null && own.matches(),
          wrong,
          "this validator voted Yes without having rebuilt a matching genesis");
    }
    require(
        cast.put(e.proposal(), e.ballot()) != Ballot.YES,
        wrong,
        "this validator voted " + e.ballot() + " after voting Yes, which is final");
  }

  private void ownReadiness(ReadinessAttested e, Consumer<String> wrong) {
    known(e, e.proposal(), wrong);
    require(attested.add(e.proposal()), wrong, "this validator attested readiness twice");
    GenesisRebuilt own = rebuilt.get(e.proposal());
    require(
        own != null && own.alpha().equals(e.alpha()) && own.delta().equals(e.delta()),
        wrong,
        "this validator attested readiness for a genesis that it had not rebuilt");
  }

  private void rebuilt(GenesisRebuilt e, Consumer<String> wrong) {
    rebuilt.put(e.proposal(), e);
    Optional<ProposalTerms> terms = known(e, e.proposal(), wrong).proposal().map(Proposal::terms);
    if (terms.isPresent()) {
      boolean matches =
          terms.get().alphaExpectedHash().equals(e.alpha())
              && terms.get().deltaExpectedHash().equals(e.delta());
      require(
          matches == e.matches(),
          wrong,
          "the event says matches="
              + e.matches()
              + ", but comparing its genesis hashes with the proposal gives "
              + matches);
    }
  }

  /** Checks that an event's proposal was recorded on the same chain, and returns its facts. */
  private ProposalFacts known(GovernorEvent event, Hash proposal, Consumer<String> wrong) {
    ProposalFacts facts = before.of(proposal);
    Hash chain = facts.recorded.map(recorded -> recorded.event().chain()).orElse(event.chain());
    require(
        chain.equals(event.chain()),
        wrong,
        lenientFormat(
            "the event refers to chain %s, but its proposal belongs to chain %s",
            event.chain(), chain));
    require(
        facts.recorded.isPresent(),
        wrong,
        "the event refers to proposal " + proposal + ", which was not recorded before");
    return facts;
  }

  private static void require(boolean holds, Consumer<String> wrong, String what) {
    if (!holds) {
      wrong.accept(what);
    }
  }
}
