package org.alphadelta.journal.inspect.verify;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ReadinessRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.StatusRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.TallyRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/** Collects what a journal says about each upgrade proposal, for all checks that need the votes. */
public final class RecordedGovernance {
  private final Map<Hash, ProposalFacts> proposals = new TreeMap<>();
  private final Map<Hash, EventId> lastEvents = new TreeMap<>();
  private final boolean keepsAllVotes;

  /**
   * Creates an empty collection.
   *
   * @param keepsAllVotes false saves memory: the votes on a proposal are forgotten when it ends
   *     without approval
   */
  public RecordedGovernance(boolean keepsAllVotes) {
    this.keepsAllVotes = keepsAllVotes;
  }

  /** Takes the next event. Only the streams {@code governor} and {@code ratifier} count. */
  public void onEvent(JournalRecord record, Canonical event) {
    EventId at = record.id();
    if (event instanceof GovernorEvent governor && !(event instanceof GovernorEvent.Own)) {
      lastEvents.put(governor.chain(), at);
    }
    switch (event) {
      case ProposalRecorded e ->
          findOrCreateFacts(e.proposal().id()).recorded = Optional.of(new RecordedEvent<>(at, e));
      case VoteRecorded e ->
          findOrCreateFacts(e.proposal()).votes.put(e.voter(), new RecordedEvent<>(at, e));
      case ReadinessRecorded e ->
          findOrCreateFacts(e.proposal()).ready.put(e.voter(), new RecordedEvent<>(at, e));
      case TallyRecorded e -> findOrCreateFacts(e.proposal()).tally = Optional.of(e);
      case GovernorEvent.VoteCast e -> findOrCreateFacts(e.proposal()).ownBallots.add(e.ballot());
      case RatifierEvent e ->
          findOrCreateFacts(e.proposal()).decision = Optional.of(new RecordedEvent<>(at, e));
      case StatusRecorded e -> {
        ProposalFacts facts = findOrCreateFacts(e.proposal());
        facts.status = Optional.of(new RecordedEvent<>(at, e));
        if (facts.hasFailed() && !keepsAllVotes) {
          facts.votes.clear();
        }
      }
      default -> {}
    }
  }

  private ProposalFacts findOrCreateFacts(Hash proposal) {
    return proposals.computeIfAbsent(proposal, id -> new ProposalFacts());
  }

  /** Returns the facts so far, which are empty for an unknown proposal. */
  ProposalFacts factsOf(Hash proposal) {
    return proposals.getOrDefault(proposal, new ProposalFacts());
  }

  Collection<ProposalFacts> all() {
    return proposals.values();
  }

  /** Returns the last event that was read from the blocks of each Alpha chain, by genesis hash. */
  Map<Hash, EventId> lastEventByChain() {
    return lastEvents;
  }

  /** Compares the journal with an upgrade certificate, which the caller must have verified. */
  public void compare(UpgradeCertificate certificate, Findings findings) {
    factsOf(certificate.proposal()).compare(certificate, findings);
  }
}
