package org.alphadelta.chaos.nodes;

import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.api.json.JournalApi.EventJson;
import org.alphadelta.node.runtime.UpgradeStep;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

/** Translates the records of a node's journal into events of the history. */
record JournalFacts(Homes homes, NodeHome node) {
  private static final EventCodecs CODECS = NodeEvents.codecs();

  /** Decodes an event of any version. Returns empty for an unknown type. */
  static Optional<Canonical> decode(EventJson record) {
    return switch (CODECS.decode(record.manifest(), record.payload())) {
      case EventReading.Known known -> Optional.of(known.event());
      case EventReading.Unknown unknown -> Optional.empty();
      case EventReading.Malformed malformed ->
          throw new IllegalArgumentException(malformed.toString());
    };
  }

  /** Returns the event for a record, or empty if the history has no use for it. */
  Optional<Event> toEvent(EventJson record) {
    return toUpgradeStep(record.manifest()).or(() -> decode(record).flatMap(this::toEvent));
  }

  Optional<Event> toUpgradeStep(String manifest) {
    if (!manifest.startsWith(Streams.SUCCESSION + ".")) {
      return Optional.empty();
    }
    String kind = EventCodecs.kindOf(manifest);
    return (kind.equals("blocked")
            ? Optional.of(UpgradeStep.ANNOUNCED)
            : Labeled.of(UpgradeStep.class, kind))
        .map(step -> new Event.UpgradeStepReached(node.name(), step));
  }

  private Optional<Event> toEvent(Canonical journaled) {
    String name = node.name();
    return switch (journaled) {
      case Offence offence ->
          homes
              .findChain(offence.chain().genesis())
              .map(chain -> new Event.EvidenceRecorded(name, chain, offence.evidence()));
      case NodeEvent.SignStateEnded ended
          when ended.lastHeight() > 0 -> // 0 is a stop for a restart
          homes
              .findChain(ended.chain().genesis())
              .map(chain -> new Event.ChainLeft(name, chain, ended.lastHeight()));
      case ChangeEvent.ChangeScheduled scheduled ->
          homes
              .findChain(scheduled.chain())
              .map(chain -> new Event.ChangeScheduled(name, chain, scheduled.effectiveHeight()));
      case RatifierEvent.ProposalApproved approved ->
          Optional.of(new Event.ProposalDecided(name, approved.proposal(), true));
      case RatifierEvent.ProposalClosed closed when closed.status() == ProposalStatus.REJECTED ->
          Optional.of(new Event.ProposalDecided(name, closed.proposal(), false));
      case GenesisEvent.GenesisAccepted accepted when node.node().part() == Roster.Part.JOINER ->
          Optional.of(new Event.GenesisAccepted(name, accepted.pair()));
      default -> Optional.empty();
    };
  }
}
