package org.alphadelta.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Role;
import org.alphadelta.governance.Approval;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.Decision;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;

/**
 * Tells of one proposal and the upgrade that it became: who voted what, what was decided by which
 * rule, what this node did about it, and whether it was running.
 */
public final class ProposalStory {
  /** The rules of {@link Approval} in words. */
  private static final Map<String, String> RULES =
      Map.of(
          "governors_yes", "governors that voted yes",
          "committed_governors", "committed governors",
          "committed_public", "committed public validators",
          "committed_of_new_committee", "committed members of the new committee",
          "committed_governors_of_new_committee", "committed governors of the new committee");

  private final Hash id;
  private final EventCodecs codecs;
  private final Story.Draft draft;
  private final Map<PublicKey, Vote> votes = new TreeMap<>();
  private Optional<Vote> own = Optional.empty();
  private Optional<GovernorEvent.ProposalRecorded> proposal = Optional.empty();
  private Optional<RatifierEvent> decision = Optional.empty();
  private Optional<EventId> decidedAt = Optional.empty();

  /** The newest approval of another proposal, which makes this one lapse. */
  private Optional<JournalRecord> other = Optional.empty();

  /** The newest event of the process, and the one before it. */
  private Optional<JournalRecord> process = Optional.empty();

  /** What keeps the upgrade from going on. */
  private Optional<EventId> blocked = Optional.empty();

  private boolean startedSince;
  private boolean upgraded;

  private record Vote(Ballot ballot, Role role, EventId at) {}

  private ProposalStory(Hash id, EventCodecs codecs) {
    this.id = id;
    this.codecs = codecs;
    this.draft = new Story.Draft(codecs);
  }

  public static Story of(Hash proposal, RecordSource source, EventCodecs codecs) {
    ProposalStory story = new ProposalStory(proposal, codecs);
    Timeline.read(
        source,
        source.streams(),
        item -> {
          if (item instanceof Timeline.Told(JournalRecord record)) {
            story.take(record);
          }
          return true;
        });
    story.end();
    return story.draft.story();
  }

  /** The proposal to which anything happened last. */
  public static Optional<Hash> newest(RecordSource source, EventCodecs codecs) {
    List<Hash> newest = new ArrayList<>();
    Timeline.read(
        source,
        source.streams(),
        item -> {
          if (item instanceof Timeline.Told(JournalRecord record)) {
            codecs
                .subject(record)
                .filter(subject -> subject.subject() != Correlation.Subject.JOIN)
                .ifPresent(
                    subject -> {
                      newest.clear();
                      newest.add(subject.id());
                    });
          }
          return true;
        });
    return newest.stream().findFirst();
  }

  private void take(JournalRecord record) {
    boolean belongs = codecs.subject(record).map(Correlation::id).equals(Optional.of(id));
    switch (codecs.read(record)) {
      case EventReading.Known known when known.event() instanceof NodeEvent event ->
          process(record, event);
      case EventReading.Known known when belongs -> {
        switch (known.event()) {
          case GovernorEvent event -> governor(record, event);
          case RatifierEvent event -> decided(record, event);
          default -> upgraded(record);
        }
        // The decision brings its status with it.
        startedSince &= known.event() instanceof GovernorEvent.StatusRecorded;
      }
      case EventReading.Known known when known.event() instanceof RatifierEvent.ProposalApproved ->
          other = Optional.of(record);
      case EventReading.Known known -> {}
      case EventReading.Unknown unknown when belongs -> upgraded(record);
      case EventReading.Unknown unknown -> {}
      case EventReading.Malformed malformed -> {}
    }
  }

  /** A start while the proposal was under way follows a time in which nothing was observed. */
  private void process(JournalRecord record, NodeEvent event) {
    if (event instanceof NodeEvent.NodeStarted started && draft.last().isPresent()) {
      draft.say(
          "The node was not running for a while before "
              + Timeline.time(record.timeMillis())
              + ": "
              + started.lastEnd()
              + ".",
          process.map(before -> List.of(before.id(), record.id())).orElse(List.of(record.id())));
      startedSince = true;
    }
    process = Optional.of(record);
  }

  private void governor(JournalRecord record, GovernorEvent event) {
    switch (event) {
      case GovernorEvent.ProposalRecorded e -> {
        proposal = Optional.of(e);
        draft.say(record);
      }
      case GovernorEvent.VoteRecorded e ->
          votes.put(e.voter(), new Vote(e.cast().ballot(), e.role(), record.id()));
      case GovernorEvent.VoteCast e -> {
        own = Optional.of(new Vote(e.ballot(), Role.GOVERNOR, record.id()));
        draft.say(record);
      }
      case GovernorEvent.Own e -> draft.say(record);
      case GovernorEvent.ReadinessRecorded e -> attested(record, e);
      case GovernorEvent.TallyRecorded e -> {}
      case GovernorEvent.StatusRecorded e -> {}
    }
  }

  /** Only readiness that differs is worth a sentence. */
  private void attested(JournalRecord record, GovernorEvent.ReadinessRecorded event) {
    if (proposal
        .filter(p -> !Approval.matches(p.proposal().terms(), event.readiness()))
        .isPresent()) {
      draft.say(record);
      draft.say(
          codecs.name(event.voter()) + " computed another genesis than the proposal expects.",
          record.id());
    }
  }

  private void decided(JournalRecord record, RatifierEvent event) {
    tellVotes();
    if (startedSince) {
      draft.say(
          "Height "
              + event.height()
              + " was decided while the node was down or catching up: it recorded the decision"
              + " after that start.",
          record.id());
    }
    draft.say(record);
    decision = Optional.of(event);
    decidedAt = Optional.of(record.id());
    Optional<Decision> rules =
        switch (event) {
          case RatifierEvent.ProposalApproved e -> e.decision();
          case RatifierEvent.ProposalClosed e when e.status() == ProposalStatus.REJECTED ->
              e.decision();
          case RatifierEvent.ProposalClosed e -> Optional.empty();
        };
    rules.ifPresent(decided -> decided.rules().forEach(rule -> draft.say(told(rule), record.id())));
    if (event instanceof RatifierEvent.ProposalClosed closed) {
      closed(record, closed.status());
    }
  }

  private void closed(JournalRecord record, ProposalStatus status) {
    switch (status) {
      case WITHDRAWN -> draft.say("Its proposer withdrew it.", record.id());
      case LAPSED ->
          draft.say(
              "A chain approves one upgrade only, and another one came first.",
              other
                  .map(approved -> List.of(approved.id(), record.id()))
                  .orElse(List.of(record.id())));
      case REJECTED, OPEN, APPROVED -> {}
    }
  }

  private static String told(Approval.Rule rule) {
    return (rule.ok() ? "Enough " : "Not enough ")
        + RULES.getOrDefault(rule.name(), rule.name())
        + ": needed "
        + rule.need()
        + ", had "
        + rule.have()
        + ".";
  }

  private void tellVotes() {
    for (Role role : Role.values()) {
      for (Ballot ballot : Ballot.values()) {
        List<String> voters = new ArrayList<>();
        List<EventId> events = new ArrayList<>();
        votes.forEach(
            (voter, vote) -> {
              if (vote.role() == role && vote.ballot() == ballot) {
                voters.add(codecs.name(voter));
                events.add(vote.at());
              }
            });
        if (!voters.isEmpty()) {
          String who = role == Role.GOVERNOR ? "Governors" : "Public validators";
          draft.say(who + " that voted " + ballot + ": " + String.join(", ", voters) + ".", events);
        }
      }
    }
  }

  private void upgraded(JournalRecord record) {
    upgraded = decision.isPresent() || upgraded;
    boolean isBlocked = EventCodecs.kind(record.manifest()).equals("blocked");
    blocked = isBlocked ? Optional.of(record.id()) : Optional.empty();
    draft.say(record);
  }

  private void end() {
    if (decision.isEmpty()) {
      tellVotes();
      proposal.ifPresent(
          open ->
              draft.say(
                  "No decision is recorded: votes count up to height "
                      + open.proposal().votingEndsHeight()
                      + ", and height "
                      + open.proposal().terms().activationHeight()
                      + " decides.",
                  draft.last().orElseThrow()));
    } else if (decision.get() instanceof RatifierEvent.ProposalApproved && !upgraded) {
      stayed();
    }
  }

  private void stayed() {
    EventId decided = decidedAt.orElseThrow();
    if (own.filter(vote -> vote.ballot() == Ballot.YES).isPresent()) {
      draft.say(
          blocked.isPresent()
              ? "This validator voted yes, but its upgrade is still blocked."
              : "This validator voted yes, but no step of its upgrade is recorded yet.",
          Stream.of(own.map(Vote::at), blocked, decidedAt).flatMap(Optional::stream).toList());
    } else {
      draft.say(
          "This node stays on its chain: "
              + own.map(vote -> "it voted " + vote.ballot()).orElse("it cast no vote")
              + ".",
          own.map(vote -> List.of(vote.at(), decided)).orElse(List.of(decided)));
    }
  }
}
