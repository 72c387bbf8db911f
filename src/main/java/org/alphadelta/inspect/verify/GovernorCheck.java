package org.alphadelta.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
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
import org.alphadelta.governance.VoteKey;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.StreamPruned;

/**
 * Checks the events of the journal stream {@code governor}. A proposal must be recorded before any
 * other event about it, and may be closed only once. Votes must fall within the voting period, and
 * a Yes vote cannot be changed. Each tally must match the preceding votes, unless pruning deleted
 * them. A validator may report its readiness only once per proposal.
 */
final class GovernorCheck implements SemanticCheck {
  private final Map<Hash, Proposal> proposals = new TreeMap<>();

  /**
   * The last vote of each validator, by proposal. Proposals that ended without approval are removed
   * to save memory.
   */
  private final Map<Hash, Map<PublicKey, VoteRecorded>> votes = new TreeMap<>();

  private final Map<Hash, Ballot> cast = new TreeMap<>();
  private final Set<VoteKey> ready = new TreeSet<>();
  private final Set<Hash> attested = new TreeSet<>();
  private final Set<Hash> closed = new TreeSet<>();
  private final Map<Hash, Hash> chains = new TreeMap<>();
  private final Map<Hash, GenesisRebuilt> rebuilt = new TreeMap<>();
  private final Set<Cid> pinned = new TreeSet<>();

  /**
   * If the journal stream was pruned, it starts with copies of the old records that were kept. This
   * is the sequence number of the last such copy, or 0 if the stream was never pruned.
   */
  private long repeated;

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    if (event instanceof StreamPruned pruned) {
      repeated = record.sequence() + pruned.kept();
    }
    if (event instanceof GovernorEvent governor) {
      switch (governor) {
        case ProposalRecorded e -> proposal(e, wrong);
        case VoteRecorded e -> vote(e, wrong);
        case ReadinessRecorded e -> readiness(e, wrong);
        case TallyRecorded e when record.sequence() <= repeated ->
            requireKnown(e, e.proposal(), wrong);
        case TallyRecorded e -> tally(e, wrong);
        case StatusRecorded e -> status(e, wrong);
        case VoteCast e -> ownVote(e, wrong);
        case YesDismissed e -> {
          requireKnown(e, e.proposal(), wrong);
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
    chains.put(e.proposal().id(), e.chain());
    Proposal before = proposals.put(e.proposal().id(), e.proposal());
    require(before == null, wrong, "proposal " + e.proposal().id() + " is recorded a second time");
  }

  private void vote(VoteRecorded e, Consumer<String> wrong) {
    requireKnown(e, e.proposal(), wrong);
    Proposal proposal = proposals.get(e.proposal());
    if (proposal != null) {
      require(
          e.cast().height() >= proposal.createdAtHeight()
              && e.cast().height() <= proposal.votingEndsHeight(),
          wrong,
          lenientFormat(
              "found a vote at height %s, expected %s to %s",
              e.cast().height(), proposal.createdAtHeight(), proposal.votingEndsHeight()));
    }
    VoteRecorded before =
        votes.computeIfAbsent(e.proposal(), id -> new TreeMap<>()).put(e.voter(), e);
    if (before != null) {
      require(
          before.cast().ballot() != Ballot.YES,
          wrong,
          "the vote " + e.cast().ballot() + " of " + e.voter() + " follows a Yes, which is final");
      require(
          before.role() == e.role(),
          wrong,
          "voter " + e.voter() + " changed its role between two votes");
      require(
          before.cast().height() <= e.cast().height(),
          wrong,
          "the vote has a lower height than the vote that it replaces");
    }
  }

  private void readiness(ReadinessRecorded e, Consumer<String> wrong) {
    requireKnown(e, e.proposal(), wrong);
    require(
        ready.add(new VoteKey(e.proposal(), e.voter())),
        wrong,
        "the readiness of " + e.voter() + " is recorded twice");
  }

  private void tally(TallyRecorded e, Consumer<String> wrong) {
    requireKnown(e, e.proposal(), wrong);
    BallotCount governors = count(e.proposal(), Role.GOVERNOR);
    BallotCount publics = count(e.proposal(), Role.PUBLIC);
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
    requireKnown(e, e.proposal(), wrong);
    require(e.status() != ProposalStatus.OPEN, wrong, "a proposal's status changes back to open");
    require(
        closed.add(e.proposal()), wrong, "proposal " + e.proposal() + " is closed a second time");
    if (e.status() != ProposalStatus.APPROVED) {
      votes.remove(e.proposal()); // no later check needs them
    }
  }

  /**
   * Checks a vote that this validator cast. Before a Yes vote, the journal must show that the node
   * stored the proposal's two parameter files and rebuilt the proposed genesis from them.
   */
  private void ownVote(VoteCast e, Consumer<String> wrong) {
    requireKnown(e, e.proposal(), wrong);
    Proposal proposal = proposals.get(e.proposal());
    if (e.ballot() == Ballot.YES && proposal != null) {
      require(
          pinned.contains(proposal.terms().alphaParams())
              && pinned.contains(proposal.terms().deltaParams()),
          wrong,
          "this validator voted Yes without having both parameter files");
      GenesisRebuilt own = rebuilt.get(e.proposal());
      require(
          own != null && own.matches(),
          wrong,
          "this validator voted Yes without having rebuilt a matching genesis");
    }
    Ballot before = cast.put(e.proposal(), e.ballot());
    require(
        before != Ballot.YES,
        wrong,
        "this validator voted " + e.ballot() + " after voting Yes, which is final");
  }

  private void ownReadiness(ReadinessAttested e, Consumer<String> wrong) {
    requireKnown(e, e.proposal(), wrong);
    require(attested.add(e.proposal()), wrong, "this validator attested readiness twice");
    GenesisRebuilt own = rebuilt.get(e.proposal());
    require(
        own != null && own.alpha().equals(e.alpha()) && own.delta().equals(e.delta()),
        wrong,
        "this validator attested readiness for a genesis that it had not rebuilt");
  }

  private void rebuilt(GenesisRebuilt e, Consumer<String> wrong) {
    rebuilt.put(e.proposal(), e);
    requireKnown(e, e.proposal(), wrong);
    Proposal proposal = proposals.get(e.proposal());
    if (proposal != null) {
      boolean matches =
          proposal.terms().alphaExpectedHash().equals(e.alpha())
              && proposal.terms().deltaExpectedHash().equals(e.delta());
      require(
          matches == e.matches(),
          wrong,
          "the event says matches="
              + e.matches()
              + ", but comparing its genesis hashes with the proposal gives "
              + matches);
    }
  }

  private BallotCount count(Hash proposal, Role role) {
    int yes = 0;
    int no = 0;
    int abstain = 0;
    for (VoteRecorded vote : votes.getOrDefault(proposal, Map.of()).values()) {
      if (vote.role() == role) {
        switch (vote.cast().ballot()) {
          case YES -> yes++;
          case NO -> no++;
          case ABSTAIN -> abstain++;
        }
      }
    }
    return new BallotCount(yes, no, abstain);
  }

  private void requireKnown(GovernorEvent event, Hash proposal, Consumer<String> wrong) {
    Hash chain = chains.getOrDefault(proposal, event.chain());
    require(
        chain.equals(event.chain()),
        wrong,
        lenientFormat(
            "the event refers to chain %s, but its proposal belongs to chain %s",
            event.chain(), chain));
    require(
        proposals.containsKey(proposal),
        wrong,
        "the event refers to proposal " + proposal + ", which was not recorded before");
  }

  private static void require(boolean holds, Consumer<String> wrong, String what) {
    if (!holds) {
      wrong.accept(what);
    }
  }
}
