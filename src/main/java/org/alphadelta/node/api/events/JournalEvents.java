package org.alphadelta.node.api.events;

import static org.alphadelta.node.api.http.RouteTable.await;

import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.journal.Correlation;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.PairStarted;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.json.EventApi.ProposalEventJson;
import org.alphadelta.node.api.json.EventApi.UpgradeEventJson;
import org.alphadelta.node.api.json.EventApi.VoteEventJson;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.api.routes.JournalRoutes;
import org.alphadelta.node.root.NodeFeed;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;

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
    skipToStreamEnds(cursor, node.journal().ends());
  }

  private static void skipToStreamEnds(EventCursor cursor, Map<String, HashChain> ends) {
    ends.forEach((stream, end) -> cursor.moveTo(stream, Bookmark.of(end.sequence(), end.link())));
  }

  @Override
  public boolean hasNewEvents(EventCursor cursor) {
    return !streamsToRead(cursor).isEmpty();
  }

  /** Returns the streams in which the client is anywhere but at the end. */
  private List<String> streamsToRead(EventCursor cursor) {
    Map<String, HashChain> ends = node.journal().ends();
    return Stream.concat(ends.keySet().stream(), cursor.streams())
        .distinct()
        .filter(
            stream -> {
              HashChain end = ends.getOrDefault(stream, HashChain.start(stream));
              return cursor.sentEventsOfNextItem(stream) > 0
                  || !isAt(cursor.lastStartedItem(stream), end.sequence(), end.link());
            })
        .toList();
  }

  private boolean isAt(Bookmark client, long sequence, Hash link) {
    return client.isAt(Bookmark.of(sequence, link));
  }

  @Override
  public void readInto(EventBatch batch) {
    EventCursor cursor = batch.cursor();
    List<String> streams = await(node.journal().readStreams());
    if (!batch.wants(Topic.JOURNAL)) {
      // The audit has no events of the other topics, so they need not wait until it has been read.
      skipToStreamEnds(cursor, Maps.filterKeys(node.journal().ends(), Streams::isAudit));
    }
    SortedMap<String, List<StoredEntry>> pages = new TreeMap<>();
    List<String> diverged = new ArrayList<>();
    for (String stream : streamsToRead(cursor)) {
      // The page begins with the client's own record, so that one read proves and continues its
      // history.
      Bookmark newest = cursor.lastStartedItem(stream);
      List<JournalRecord> page =
          streams.contains(stream)
              ? await(
                  node.journal()
                      .readRecords(stream, Math.max(1, newest.sequence()), 1 + MAX_RECORDS))
              : List.of();
      if (newest.sequence() == 0
          || (!page.isEmpty()
              && isAt(newest, page.getFirst().sequence(), page.getFirst().link()))) {
        pages.put(
            stream,
            Json.mapList(page, record -> new StoredEntry.Recorded(record.sequence(), record)));
      } else {
        diverged.add(stream);
      }
    }
    diverged.forEach(cursor::forget);
    if (diverged.isEmpty()) {
      addToBatch(new RecordSource.Listed(pages), batch);
    } else {
      batch.writeGapEvent(topics(), Bookmark.describeHistoryChange(diverged));
    }
  }

  private void addToBatch(RecordSource pages, EventBatch batch) {
    EventCodecs named = codecs.withNetwork(node.network());
    for (GenesisPairId pair : pairs()) {
      named = named.withNetworkOfPair(pair);
    }
    Timeline timeline =
        Timeline.forwardFrom(
            pages, Maps.toMap(pages.streams(), batch.cursor()::lastCompleteItem), Map.of());
    for (Timeline.Item item : timeline.items().limit(MAX_RECORDS).toList()) {
      String stream = item.at().stream();
      JournalRecord record = item.asRecord().orElseThrow();
      List<EventBatch.Event> events = toEvents(stream, record, named, batch);
      if (!batch.add(
          stream, Bookmark.of(record.sequence(), record.link()), events.size(), events::get)) {
        return;
      }
    }
  }

  private List<GenesisPairId> pairs() {
    return node.feed().chains().stream().map(NodeFeed.Chain::pair).distinct().toList();
  }

  private List<EventBatch.Event> toEvents(
      String stream, JournalRecord record, EventCodecs named, EventBatch batch) {
    List<EventBatch.Event> events = new ArrayList<>();
    if (named.decode(record) instanceof EventReading.Known known) {
      toTypedEvent(record, known)
          .filter(event -> batch.wants(event.topic()))
          .ifPresent(events::add);
    }
    if (batch.wants(Topic.JOURNAL)) {
      events.add(
          new EventBatch.Event(
              Topic.JOURNAL, JournalRoutes.toEventJson(named, record, Optional.of(stream))));
    }
    return events;
  }

  private Optional<EventBatch.Event> toTypedEvent(JournalRecord record, EventReading.Known known) {
    TypedEvents build =
        new TypedEvents(
            record, known.eventTimeMillis().orElse(record.timeMillis()), known.sentence());
    return switch (known.event()) {
      case GovernorEvent.ProposalRecorded e ->
          build.proposalEvent(
              "submitted", e.proposal().id(), ProposalStatus.OPEN, e.proposal().createdAtHeight());
      case GovernorEvent.TallyRecorded e -> build.tallyEvent(e);
      case GovernorEvent.StatusRecorded e ->
          build.proposalEvent("ended", e.proposal(), e.status(), e.height());
      case GovernorEvent.VoteRecorded e ->
          build.voteEvent(
              e.proposal(),
              address(e.chain(), e.voter()),
              Optional.of(e.cast().ballot()),
              e.cast().height());
      case GovernorEvent.ReadinessRecorded e ->
          build.voteEvent(
              e.proposal(),
              address(e.chain(), e.voter()),
              Optional.empty(),
              e.readiness().height());
      case RatifierEvent.ProposalApproved e ->
          build.upgradeEvent(Optional.of(e.proposal()), Optional.empty());
      case GenesisEvent.GenesisAccepted e ->
          build.upgradeEvent(Optional.empty(), Optional.of(e.pair()));
      default -> toUpgradeStepEvent(build, known.event());
    };
  }

  private Optional<EventBatch.Event> toUpgradeStepEvent(TypedEvents build, Object event) {
    Optional<GenesisPairId> target =
        event instanceof PairStarted started ? Optional.of(started.target()) : Optional.empty();
    return build
        .record()
        .correlation()
        .filter(
            about ->
                about.subject() == Correlation.Subject.UPGRADE
                    && build.record().stream().equals(Streams.SUCCESSION))
        .flatMap(about -> build.upgradeEvent(Optional.of(about.id()), target));
  }

  /** Returns a validator's address on the network of the chain with this Alpha genesis. */
  private Address address(Hash alpha, PublicKey key) {
    Optional<GenesisPairId> pair = pairs().stream().filter(p -> p.alpha().equals(alpha)).findAny();
    return new Address(pair.map(GenesisPairId::network).orElse(node.network()), key);
  }

  /** Builds the typed event of a record, with the record's time and sentence. */
  private record TypedEvents(JournalRecord record, long occurredMillis, String sentence) {
    Optional<EventBatch.Event> proposalEvent(
        String kind, Hash id, ProposalStatus status, long height) {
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
              occurredMillis,
              sentence));
    }

    Optional<EventBatch.Event> tallyEvent(GovernorEvent.TallyRecorded e) {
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
              occurredMillis,
              sentence));
    }

    Optional<EventBatch.Event> voteEvent(
        Hash id, Address voter, Optional<Ballot> ballot, long height) {
      String kind = ballot.isPresent() ? "ballot" : "readiness";
      return event(
          Topic.VOTE,
          new VoteEventJson(
              kind, id, voter, ballot, height, record.timeMillis(), occurredMillis, sentence));
    }

    Optional<EventBatch.Event> upgradeEvent(Optional<Hash> id, Optional<GenesisPairId> target) {
      String kind = EventCodecs.kindOf(record.manifest());
      String step = record.stream().equals(Streams.GENESIS) ? "genesis-" + kind : kind;
      return event(
          Topic.UPGRADE,
          new UpgradeEventJson(
              step, id, target.map(PairJson::of), record.timeMillis(), occurredMillis, sentence));
    }

    private static Optional<EventBatch.Event> event(Topic topic, Record data) {
      return Optional.of(new EventBatch.Event(topic, data));
    }
  }
}
