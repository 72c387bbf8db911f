package org.alphadelta.api.routes;

import static org.alphadelta.api.http.RouteTable.await;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.actor.node.NodeFeed;
import org.alphadelta.actor.node.NodePort;
import org.alphadelta.api.json.EventApi.ProposalEventJson;
import org.alphadelta.api.json.EventApi.UpgradeEventJson;
import org.alphadelta.api.json.EventApi.VoteEventJson;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.Topic;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.governance.Ballot;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.RatifierEvent;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.PairStarted;
import org.alphadelta.journal.Streams;

/**
 * The topics that are read from the journal. Each journal stream is a source of its own. A record
 * yields an event of the topic {@code journal}, and at most one of another topic before it.
 */
record JournalEvents(NodePort node, EventCodecs codecs) implements EventSource {
  /** The number of records in one batch. */
  private static final int MAX_RECORDS = 25;

  @Override
  public List<Topic> topics() {
    return List.of(Topic.PROPOSAL, Topic.VOTE, Topic.UPGRADE, Topic.JOURNAL);
  }

  @Override
  public void skipToEnd(EventCursor cursor) {
    node.journalEnds().forEach(cursor::moveTo);
  }

  @Override
  public boolean hasNews(EventCursor cursor) {
    return node.journalEnds().entrySet().stream()
        .anyMatch(end -> end.getValue() > cursor.of(end.getKey()));
  }

  @Override
  public void read(EventBatch batch) {
    SortedMap<String, Long> position = new TreeMap<>();
    List<JournalRecord> records = new ArrayList<>();
    for (String stream : await(node.journalStreams())) {
      long next = batch.cursor().of(stream) + 1;
      position.put(stream, next - 1);
      if (next <= node.journalEnds().getOrDefault(stream, Long.MAX_VALUE)) {
        records.addAll(await(node.journalRecords(stream, next, MAX_RECORDS)));
      }
    }
    EventCodecs named = codecs.on(node.network());
    for (GenesisPairId pair : pairs()) {
      named = named.knowing(pair);
    }
    Timeline timeline = Timeline.after(RecordSource.of(records), position, Map.of());
    for (JournalRecord record : timeline.records().limit(MAX_RECORDS).toList()) {
      List<EventBatch.Event> events = events(record, named, batch);
      if (!batch.add(record.stream(), record.sequence(), events.size(), events::get)) {
        return;
      }
    }
  }

  private List<GenesisPairId> pairs() {
    return node.feed().chains().stream().map(NodeFeed.Chain::pair).distinct().toList();
  }

  private List<EventBatch.Event> events(JournalRecord record, EventCodecs named, EventBatch batch) {
    List<EventBatch.Event> events = new ArrayList<>();
    if (named.read(record) instanceof EventReading.Known known) {
      typed(record, known).filter(event -> batch.wants(event.topic())).ifPresent(events::add);
    }
    if (batch.wants(Topic.JOURNAL)) {
      events.add(new EventBatch.Event(Topic.JOURNAL, JournalRoutes.event(named, record, true)));
    }
    return events;
  }

  private Optional<EventBatch.Event> typed(JournalRecord record, EventReading.Known known) {
    TypedEvents build = new TypedEvents(record, known.sentence());
    return switch (known.event()) {
      case GovernorEvent.ProposalRecorded e ->
          build.proposal(
              "submitted", e.proposal().id(), ProposalStatus.OPEN, e.proposal().createdAtHeight());
      case GovernorEvent.TallyRecorded e -> build.tally(e);
      case GovernorEvent.StatusRecorded e ->
          build.proposal("ended", e.proposal(), e.status(), e.height());
      case GovernorEvent.VoteRecorded e ->
          build.vote(
              e.proposal(),
              address(e.chain(), e.voter()),
              Optional.of(e.cast().ballot()),
              e.cast().height());
      case GovernorEvent.ReadinessRecorded e ->
          build.vote(
              e.proposal(),
              address(e.chain(), e.voter()),
              Optional.empty(),
              e.readiness().height());
      case RatifierEvent.ProposalApproved e ->
          build.upgrade(Optional.of(e.proposal()), Optional.empty());
      case GenesisEvent.GenesisAccepted e -> build.upgrade(Optional.empty(), Optional.of(e.pair()));
      default -> step(build, known.event());
    };
  }

  /** Recognizes a step of a swap by its subject, because its type is not in every build. */
  private Optional<EventBatch.Event> step(TypedEvents build, Object event) {
    Optional<GenesisPairId> target =
        event instanceof PairStarted started ? Optional.of(started.target()) : Optional.empty();
    return build
        .record()
        .correlation()
        .filter(
            about ->
                about.subject() == Correlation.Subject.UPGRADE
                    && build.record().stream().equals(Streams.SUCCESSION))
        .flatMap(about -> build.upgrade(Optional.of(about.id()), target));
  }

  /** Returns a validator's address on the network of the chain with this Alpha genesis. */
  private Address address(Hash alpha, PublicKey key) {
    Optional<GenesisPairId> pair = pairs().stream().filter(p -> p.alpha().equals(alpha)).findAny();
    return new Address(pair.map(GenesisPairId::network).orElse(node.network()), key);
  }

  /** Builds the typed event of a record, with the record's time and sentence. */
  private record TypedEvents(JournalRecord record, String sentence) {
    Optional<EventBatch.Event> proposal(String kind, Hash id, ProposalStatus status, long height) {
      return event(
          Topic.PROPOSAL,
          new ProposalEventJson(
              kind,
              id,
              status,
              height,
              Optional.empty(),
              Optional.empty(),
              record.timeMillis(),
              sentence));
    }

    Optional<EventBatch.Event> tally(GovernorEvent.TallyRecorded e) {
      return event(
          Topic.PROPOSAL,
          new ProposalEventJson(
              "tallied",
              e.proposal(),
              ProposalStatus.OPEN,
              e.height(),
              Optional.of(e.governors()),
              Optional.of(e.publics()),
              record.timeMillis(),
              sentence));
    }

    Optional<EventBatch.Event> vote(Hash id, Address voter, Optional<Ballot> ballot, long height) {
      String kind = ballot.isPresent() ? "ballot" : "readiness";
      return event(
          Topic.VOTE,
          new VoteEventJson(kind, id, voter, ballot, height, record.timeMillis(), sentence));
    }

    Optional<EventBatch.Event> upgrade(Optional<Hash> id, Optional<GenesisPairId> target) {
      String kind = EventCodecs.kind(record.manifest());
      String step = record.stream().equals(Streams.GENESIS) ? "genesis-" + kind : kind;
      return event(
          Topic.UPGRADE,
          new UpgradeEventJson(step, id, target.map(PairJson::of), record.timeMillis(), sentence));
    }

    private static Optional<EventBatch.Event> event(Topic topic, Record data) {
      return Optional.of(new EventBatch.Event(topic, data));
    }
  }
}
