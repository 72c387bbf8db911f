package org.alphadelta.api.routes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.node.NodePort;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.EventStream;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.JournalApi.EventJson;
import org.alphadelta.api.json.JournalApi.EventsJson;
import org.alphadelta.api.json.JournalApi.StreamStateJson;
import org.alphadelta.api.json.JournalApi.StreamStatesJson;
import org.alphadelta.api.json.JournalApi.StreamsJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StateJson;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;

/** Routes for the journal: its streams, their events and state hashes, and a live event feed. */
public final class JournalRoutes {
  private static final int MAX_STREAMS = 32;

  /** The maximum number of events in one batch of the live feed. */
  private static final int MAX_EVENTS = 200;

  /** A client sends this value as {@code Last-Event-ID} to receive the journal from its start. */
  private static final String BEGINNING = "0";

  private final NodePort node;
  private final EventCodecs codecs;

  /**
   * Caches, for each journal stream, the hash of the state that results from replaying the stream.
   * Repeated requests therefore do not recompute the hash.
   */
  private final Map<String, Digest> digests = new ConcurrentHashMap<>();

  private record Digest(LinkChain position, Hash state) {}

  public JournalRoutes(NodePort node, EventCodecs codecs) {
    this.node = node;
    this.codecs = codecs;
  }

  public List<Operation> endpoints() {
    return List.of(
        Operation.get("/v1/journal/streams", "List the journal's streams", this::streams)
            .named("listStreams", StreamsJson.class),
        JournalPage.paged(
                Operation.get(
                    "/v1/journal/streams/{stream}/events", "List a stream's events", this::events))
            .named("listEvents", EventsJson.class),
        Operation.get("/v1/journal/state", "Get the hash of each stream's state", this::state)
            .named("getJournalState", StreamStatesJson.class),
        Operation.get("/v1/events", "Follow new journal events as server-sent events", this::follow)
            .named("followEvents")
            .producing(EventStream.MEDIA_TYPE)
            .with("topics", "Required. The only topic is 'journal'."));
  }

  private CompletionStage<Answer> streams(Call call) {
    return node.journalStreams().thenApply(StreamsJson::new).thenApply(Answer::ok);
  }

  private CompletionStage<Answer> events(Call call) {
    return JournalPage.read(node, call)
        .thenApply(
            p -> new EventsJson(p.stream(), p.next(), Json.list(p.records(), r -> event(r, false))))
        .thenApply(Answer::ok);
  }

  private EventJson event(JournalRecord record, boolean withStream) {
    // Descriptions name validators by address, and an address depends on the network.
    Map.Entry<String, String> reading =
        switch (codecs.on(node.network()).read(record)) {
          case EventReading.Known known -> Map.entry("known", known.sentence());
          case EventReading.Unknown(String type) ->
              Map.entry("unknown", "This build cannot decode events of type " + type + ".");
          case EventReading.Malformed(String type, String why) ->
              Map.entry("malformed", "The payload is not a valid " + type + " event: " + why);
        };
    return new EventJson(
        record.sequence(),
        record.manifest(),
        record.timeMillis(),
        record.previous(),
        record.link(),
        record.payload(),
        record.correlation().map(Object::toString),
        record.cause().map(Object::toString),
        reading.getKey(),
        reading.getValue(),
        withStream ? Optional.of(record.stream()) : Optional.empty());
  }

  private CompletionStage<Answer> state(Call call) {
    var json = new StreamStatesJson(Json.list(node.journalStates(), this::state));
    return CompletableFuture.completedFuture(Answer.ok(json));
  }

  private StreamStateJson state(Journaled<?, ?> journaled) {
    LinkChain position = journaled.chain();
    Digest digest =
        digests.compute(
            position.stream(),
            (stream, known) ->
                known != null && known.position().equals(position)
                    ? known
                    : new Digest(position, StateJson.hash(position, journaled.state())));
    return new StreamStateJson(
        position.stream(), position.sequence(), position.link(), digest.state());
  }

  /**
   * Returns one batch of the live feed of journal events: the events after the request's {@code
   * Last-Event-ID}. Without that header, the batch is one {@code position} event with the id of the
   * journal's current end.
   */
  private CompletionStage<Answer> follow(Call call) {
    String topics = call.text("topics").orElse("");
    if (!topics.equals("journal")) {
      throw Problem.malformed("topics", Call.brief(topics), "journal").exception();
    }
    SortedMap<String, Long> seen = new TreeMap<>();
    if (call.lastEventId().filter(id -> !id.isEmpty()).isEmpty()) {
      node.journalStates()
          .forEach(state -> seen.put(state.chain().stream(), state.chain().sequence()));
      // Some clients ignore an id that comes without data, and would reconnect without it.
      String position = "event: position\nid: " + id(seen) + "\ndata: {}\n\n";
      return CompletableFuture.completedFuture(batch(position, seen));
    }
    seen.putAll(positions(call.lastEventId().get()));
    return node.journalStreams()
        .thenCompose(streams -> since(seen, streams))
        .thenApply(records -> answer(seen, records));
  }

  private static Map<String, Long> positions(String id) {
    return Call.parsed(
        "last-event-id",
        id,
        "an event id from this feed",
        text -> {
          Map<String, Long> positions = new TreeMap<>();
          if (text.equals(BEGINNING)) {
            return positions;
          }
          for (String part : text.split(",", MAX_STREAMS)) {
            int sign = part.indexOf('=');
            long sequence = Digits.toLong(part.substring(sign + 1));
            if (sign < 1 || sequence == Long.MAX_VALUE) {
              throw new IllegalArgumentException("not of the form STREAM=SEQUENCE");
            }
            positions.put(part.substring(0, sign), sequence);
          }
          return positions;
        });
  }

  /**
   * Returns the next journal records of the given streams, in the order in which they were written.
   * {@code seen} maps each stream to the last sequence number that the client already has.
   */
  private CompletionStage<List<JournalRecord>> since(Map<String, Long> seen, List<String> streams) {
    SortedMap<String, Long> from = new TreeMap<>();
    CompletionStage<List<JournalRecord>> all = CompletableFuture.completedFuture(List.of());
    for (String stream : streams) {
      long next = Math.max(0, seen.getOrDefault(stream, 0L)) + 1;
      from.put(stream, next);
      all =
          all.thenCombine(
              node.journalRecords(stream, next, MAX_EVENTS),
              (before, more) -> {
                List<JournalRecord> both = new ArrayList<>(before);
                both.addAll(JournalPage.bounded(more));
                return both;
              });
    }
    return all.thenApply(records -> JournalPage.bounded(ordered(records, from)));
  }

  private static List<JournalRecord> ordered(
      List<JournalRecord> records, SortedMap<String, Long> from) {
    List<JournalRecord> ordered = new ArrayList<>();
    Timeline.read(
        RecordSource.of(records),
        from,
        item -> {
          if (item instanceof Timeline.Told told) {
            ordered.add(told.record());
          }
          return ordered.size() < MAX_EVENTS;
        });
    return ordered;
  }

  private Answer answer(SortedMap<String, Long> seen, List<JournalRecord> records) {
    StringBuilder text = new StringBuilder(records.isEmpty() ? "id: " + id(seen) + "\n\n" : "");
    for (JournalRecord record : records) {
      seen.put(record.stream(), record.sequence());
      text.append("event: journal\nid: ").append(id(seen)).append("\ndata: ");
      text.append(Json.write(event(record, true)).utf8()).append("\n\n");
    }
    return batch(text.toString(), seen);
  }

  private Answer batch(String text, SortedMap<String, Long> seen) {
    return Answer.of(Status.OK, EventStream.MEDIA_TYPE, Bytes.utf8(text))
        .followedBy(new EventStream.Sequel(id(seen), () -> hasNews(seen)));
  }

  private boolean hasNews(Map<String, Long> seen) {
    return node.journalStates().stream()
        .map(Journaled::chain)
        .anyMatch(end -> end.sequence() > seen.getOrDefault(end.stream(), 0L));
  }

  private static String id(SortedMap<String, Long> seen) {
    return seen.isEmpty()
        ? BEGINNING
        : seen.entrySet().stream()
            .map(position -> position.getKey() + "=" + position.getValue())
            .collect(Collectors.joining(","));
  }
}
