package org.alphadelta.journal.inspect.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.journal.AdminEvent;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.OwnVotes;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.Approval;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.Decision;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/**
 * Explains one proposal and the resulting upgrade: the votes, the decision and its rules, the steps
 * that this node took, and any downtime.
 */
public final class ProposalStory {

  private final Hash id;
  private final EventCodecs codecs;
  private final Story.Draft draft;
  private final Downtime downtime;
  private final CitedRequests requests;
  private final Map<PublicKey, Vote> votes = new TreeMap<>();
  private final OwnVotes own = new OwnVotes();
  private Optional<GovernorEvent.ProposalRecorded> proposal = Optional.empty();
  private Optional<RatifierEvent> decision = Optional.empty();
  private Optional<EventId> decidedAt = Optional.empty();

  /** The approvals of other proposals, by their block. They show why a proposal lapsed. */
  private final Map<Hash, EventId> approvals = new TreeMap<>();

  private final UpgradeRecord upgrade;

  private record Vote(Hash chain, Ballot ballot, Role role, EventId at) {}

  private ProposalStory(Hash id, EventCodecs codecs) {
    this.id = id;
    this.upgrade = new UpgradeRecord(id, own);
    this.codecs = codecs;
    this.draft = new Story.Draft(codecs);
    this.requests = new CitedRequests(draft);
    this.downtime = new Downtime(draft, codecs);
  }

  public static Story of(Hash proposal, RecordSource source, EventCodecs codecs) {
    ProposalStory story = new ProposalStory(proposal, codecs);
    Timeline.of(source, source.streams()).records().forEachOrdered(story::onRecord);
    story.addClosingSentences();
    story.addAdvice();
    story.prependVerdict();
    story.requests.addOmittedCountSentence();
    return story.draft.toStory();
  }

  /** Returns the id of the proposal that the journal mentions last, if any. */
  static Optional<Hash> findNewestProposal(RecordSource source) {
    return findLastId(
        Timeline.recordsWithSubjects(source)
            .flatMap(
                record -> record.correlation().filter(Correlation::isAboutAProposal).stream()));
  }

  /**
   * Returns the proposal id of the latest upgrade in the journal. A proposal counts as an upgrade
   * once the chain has approved it, or once this node has begun to prepare for it.
   */
  static Optional<Hash> findNewestUpgrade(RecordSource source) {
    return findLastId(
        Timeline.recordsWithSubjects(source)
            .flatMap(
                record ->
                    record
                        .correlation()
                        .filter(of -> isApprovalOrUpgradeStep(record, of))
                        .stream()));
  }

  private static boolean isApprovalOrUpgradeStep(JournalRecord record, Correlation of) {
    return of.subject() == Correlation.Subject.UPGRADE
        ? !hasKind(record, "dropped")
        : hasKind(record, "proposal-approved");
  }

  private static Optional<Hash> findLastId(Stream<Correlation> subjects) {
    return subjects.reduce((earlier, later) -> later).map(Correlation::id);
  }

  private static boolean hasKind(JournalRecord record, String kind) {
    return EventCodecs.kindOf(record.manifest()).equals(kind);
  }

  private void onRecord(JournalRecord record) {
    if (!Streams.isAudit(record.stream())
        && codecs.decode(record) instanceof EventReading.Known any) {
      own.onEvent(record, any.event());
    }
    Optional<Correlation> subject =
        record.correlation().filter(of -> of.id().equals(id) && of.isAboutAProposal());
    if (subject.isPresent()) {
      onProposalRecord(record);
    } else if (hasKind(record, "proposal-approved")
        && codecs.decode(record) instanceof EventReading.Known known
        && known.event() instanceof RatifierEvent.ProposalApproved approved) {
      approvals.put(approved.block(), record.id());
    } else if (Streams.is(record.stream(), Streams.GENESIS)
        && codecs.decode(record) instanceof EventReading.Known known
        && known.event() instanceof GenesisEvent.GenesisAccepted accepted) {
      upgrade.onGenesisAccepted(record.id(), accepted.pair());
    } else if ((Streams.is(record.stream(), Streams.NODE) || Streams.isAudit(record.stream()))
        && codecs.decode(record) instanceof EventReading.Known known
        && known.event() instanceof NodeEvent event) {
      downtime.onEvent(record, event);
      if (event instanceof AdminEvent request
          && request.proposal().equals(Optional.of(id))
          && draft.lastCitedEvent().isPresent()) {
        requests.addSentenceOrCountOmitted(record, request);
      }
      if (event instanceof NodeEvent.AccountsInherited inherited
          && isProposedGenesis(inherited.pair())) {
        downtime.addPendingRestartSentences();
        draft.addSentence(record);
      }
    }
  }

  private boolean isProposedGenesis(GenesisPairId pair) {
    return proposal
        .filter(p -> p.proposal().terms().alphaExpectedHash().equals(pair.alpha()))
        .isPresent();
  }

  /**
   * Adds a journal record about the proposal to the explanation. A record that needs no special
   * treatment, or that this build cannot decode, is added with its standard one-sentence
   * description.
   */
  private void onProposalRecord(JournalRecord record) {
    EventReading reading = codecs.decode(record);
    if (reading instanceof EventReading.Known known) {
      upgrade.add(record, known, codecs);
    }
    // A status record accompanies the decision, so it does not count as separate activity.
    boolean followsStart =
        !hasKind(record, "status-recorded") && downtime.addPendingRestartSentences();
    if (reading instanceof EventReading.Known known
        && known.event() instanceof GovernorEvent event) {
      onGovernorEvent(record, event);
    } else if (reading instanceof EventReading.Known known
        && known.event() instanceof RatifierEvent event) {
      addPendingVoteSentences();
      downtime.noteIfDownAtDecision(record, event, known.blockMillis(), followsStart);
      onDecision(record, event);
    } else if (reading instanceof EventReading.Known known
        && known.event() instanceof ChainSwapEvent
        && known.event() instanceof FromBlock) {
      // The block may be much older than this node's step.
      draft.addSentence(
          Timeline.formatTime(record.timeMillis()) + ": " + known.sentence(), record.id());
    } else {
      draft.addSentence(record);
    }
  }

  private void onGovernorEvent(JournalRecord record, GovernorEvent event) {
    switch (event) {
      case GovernorEvent.ProposalRecorded e -> {
        proposal = Optional.of(e);
        draft.addSentence(record);
      }
      case GovernorEvent.VoteRecorded e ->
          votes.put(e.voter(), new Vote(e.chain(), e.cast().ballot(), e.role(), record.id()));
      case GovernorEvent.Own e -> draft.addSentence(record);
      case GovernorEvent.ReadinessRecorded e -> addSentencesIfGenesisDiffers(record, e);
      case GovernorEvent.TallyRecorded e -> {}
      case GovernorEvent.StatusRecorded e -> {}
    }
  }

  /**
   * Adds a validator's readiness report to the explanation, but only if it shows a problem. The
   * report states the genesis hashes that the validator computed, and these should equal the hashes
   * in the proposal.
   */
  private void addSentencesIfGenesisDiffers(
      JournalRecord record, GovernorEvent.ReadinessRecorded event) {
    if (proposal
        .filter(p -> !Approval.reportsExpectedGenesis(p.proposal().terms(), event.readiness()))
        .isPresent()) {
      draft.addSentence(record);
      draft.addSentence(
          codecs.validatorName(event.chain(), event.voter())
              + " computed a genesis that differs from the one in the proposal.",
          record.id());
    }
  }

  private void onDecision(JournalRecord record, RatifierEvent event) {

    draft.addSentence(record);
    decision = Optional.of(event);
    decidedAt = Optional.of(record.id());
    Optional<Decision> rules =
        switch (event) {
          case RatifierEvent.ProposalApproved e -> e.decision();
          case RatifierEvent.ProposalClosed e when e.status() == ProposalStatus.REJECTED ->
              e.decision();
          case RatifierEvent.ProposalClosed e -> Optional.empty();
        };
    rules.ifPresent(
        decided -> decided.rules().forEach(rule -> draft.addSentence(describe(rule), record.id())));
    if (event instanceof RatifierEvent.ProposalClosed closed
        && closed.status() == ProposalStatus.WITHDRAWN) {
      draft.addSentence("Its proposer withdrew it.", record.id());
    }
  }

  /** Runs after the last record, because the rival's approval may be recorded after the lapse. */
  private void addLapseReason(RatifierEvent.ProposalClosed closed) {
    EventId at = decidedAt.orElseThrow();
    Optional.ofNullable(approvals.get(closed.block()))
        .ifPresentOrElse(
            rival ->
                draft.addSentence(
                    "Another proposal was approved first, and a chain can approve only one upgrade.",
                    List.of(rival, at)),
            () ->
                draft.addSentence(
                    "A validator change was approved first, and votes count only for the committee in which they were cast. The proposal can be submitted again once the change is effective.",
                    at));
  }

  static String describe(Approval.Rule rule) {
    return (rule.ok() ? "Enough " : "Not enough ")
        + Approval.describe(rule.name())
        + ": needed "
        + rule.need()
        + ", had "
        + rule.have()
        + ".";
  }

  private void addPendingVoteSentences() {
    for (Role role : Role.values()) {
      for (Ballot ballot : Ballot.values()) {
        List<String> voters = new ArrayList<>();
        List<EventId> events = new ArrayList<>();
        votes.forEach(
            (voter, vote) -> {
              if (vote.role() == role && vote.ballot() == ballot) {
                voters.add(codecs.validatorName(vote.chain(), voter));
                events.add(vote.at());
              }
            });
        if (!voters.isEmpty()) {
          String who = role == Role.GOVERNOR ? "Governors" : "Public validators";
          draft.addSentence(
              who + " that voted " + ballot + ": " + String.join(", ", voters) + ".", events);
        }
      }
    }
    votes.clear();
  }

  private void addClosingSentences() {
    Optional<EventId> activated =
        upgrade.lastEntryOf(ChainSwapEvent.Activated.class).map(UpgradeRecord.Entry::id);
    if (decision.isEmpty() || upgrade.findObstacle().isPresent()) {
      downtime.addPendingRestartSentences();
    }
    addPendingVoteSentences(); // a node that catches up may record them after the decision
    own.findUncounted(id)
        .ifPresent(
            vote ->
                draft.addSentence(
                    "This validator "
                        + own.describe(id).orElseThrow()
                        + (decision.isEmpty() && activated.isEmpty() ? " so far." : "."),
                    vote.event()));
    if (decision.isEmpty() && activated.isPresent()) {
      draft.addSentence(
          "This node never executed the activation block. It relied on the upgrade certificate.",
          activated.get());
    } else if (decision.isEmpty()) {
      proposal.ifPresent(
          open ->
              draft.addSentence(
                  "No decision is recorded yet. Voting ends at height "
                      + open.proposal().votingEndsHeight()
                      + ", and the proposal is decided at height "
                      + open.proposal().terms().activationHeight()
                      + ".",
                  draft.lastCitedEvent().orElseThrow()));
    } else if (decision.get() instanceof RatifierEvent.ProposalClosed closed
        && closed.status() == ProposalStatus.LAPSED) {
      addLapseReason(closed);
    }
  }

  /** Says how the operator can go on from staying. */
  private void addAdvice() {
    if (upgrade.stage() == UpgradeRecord.Stage.STAYED) {
      draft.addSentence(
          "To move to the new chains, run 'adn upgrade follow'; see docs/runbooks/blocked-upgrade.md#the-node-was-left-behind.",
          decidedAt.orElseThrow());
    }
  }

  private void prependVerdict() {
    if (draft.lastCitedEvent().isPresent()) {
      Stream.concat(upgrade.describeDuration().stream(), Stream.of(upgrade.verdict()))
          .forEach(one -> draft.prependSentence(one.text(), one.events()));
    }
  }
}
