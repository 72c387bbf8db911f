package org.alphadelta.api.routes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
import org.alphadelta.api.http.Json;
import org.alphadelta.api.http.Operation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.NodeJson;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StateJson;
import org.alphadelta.inspect.read.Timeline;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;

/** Routes of the journal: its streams, the states that they led to, and new events as they come. */
public final class JournalRoutes {
  private static final String EVENT_STREAM = "text/event-stream";
  private static final int MOST_STREAMS = 32;

  /** Records of one part of the event stream. */
  private static final int MOST_EVENTS = 200;

  /** The id before the first event of every stream. */
  private static final String BEGINNING = "0";

  private final NodePort node;
  private final EventCodecs codecs;

  /** A hash is computed once for each position, however often somebody asks. */
  private final Map<String, Digest> digests = new ConcurrentHashMap<>();

  private record Digest(LinkChain position, Hash state) {}

  public JournalRoutes(NodePort node, EventCodecs codecs) {
    this.node = node;
    this.codecs = codecs;
  }

  public List<Operation> endpoints() {
    return List.of(
        Operation.get("/v1/journal/streams", "The streams of the journal", this::streams),
        Operation.get("/v1/journal/streams/{stream}/events", "Events of one stream", this::events)
            .with("from", "the first sequence number, from 1")
            .with("limit", "at most so many, up to " + JournalPage.MOST),
        Operation.get(
            "/v1/journal/state", "Hashes of the states that the streams led to", this::state),
        Operation.get("/v1/events", "New events, as server-sent events", this::news)
            .with("topics", "journal"));
  }

  private CompletionStage<Answer> streams(Call call) {
    return node.journalStreams().thenApply(NodeRoutes::streams);
  }

  private CompletionStage<Answer> events(Call call) {
    return JournalPage.read(node, call)
        .thenApply(page -> Answer.ok(page.json("events", r -> NodeJson.event(codecs(), r))));
  }

  /** Sentences name validators by their addresses on the network that runs. */
  private EventCodecs codecs() {
    return codecs.on(node.network());
  }

  private CompletionStage<Answer> state(Call call) {
    ObjectNode json = Json.object();
    json.set("streams", Json.array(node.journalStates(), this::state));
    return CompletableFuture.completedFuture(Answer.ok(json));
  }

  private ObjectNode state(Journaled<?, ?> journaled) {
    LinkChain position = journaled.chain();
    Digest digest =
        digests.compute(
            position.stream(),
            (stream, known) ->
                known != null && known.position().equals(position)
                    ? known
                    : new Digest(position, StateJson.hash(position, journaled.state())));
    ObjectNode json = Json.object();
    json.put("stream", position.stream());
    json.set("sequence", Json.number(position.sequence()));
    json.put("link", position.link().hex());
    json.put("state_hash", digest.state().hex());
    return json;
  }

  /**
   * A part of the event stream: what was journaled since {@code Last-Event-ID}; without it, the
   * place to go on from.
   */
  private CompletionStage<Answer> news(Call call) {
    String topics = call.text("topics").orElse("");
    if (!topics.equals("journal")) {
      throw Problem.malformed("topics", Call.brief(topics), "journal").exception();
    }
    SortedMap<String, Long> seen = new TreeMap<>();
    if (call.lastEventId().filter(id -> !id.isEmpty()).isEmpty()) {
      node.journalStates()
          .forEach(state -> seen.put(state.chain().stream(), state.chain().sequence()));
      return CompletableFuture.completedFuture(answer(seen, List.of()));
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
        "an id of this stream",
        text -> {
          Map<String, Long> positions = new TreeMap<>();
          if (text.equals(BEGINNING)) {
            return positions;
          }
          for (String part : text.split(",", MOST_STREAMS)) {
            int sign = part.indexOf('=');
            long sequence = Digits.toLong(part.substring(sign + 1));
            if (sign < 1 || sequence == Long.MAX_VALUE) {
              throw new IllegalArgumentException("no position in a stream");
            }
            positions.put(part.substring(0, sign), sequence);
          }
          return positions;
        });
  }

  /** The records after these positions, in the order in which they were written. */
  private CompletionStage<List<JournalRecord>> since(Map<String, Long> seen, List<String> streams) {
    SortedMap<String, Long> from = new TreeMap<>();
    CompletionStage<List<JournalRecord>> all = CompletableFuture.completedFuture(List.of());
    for (String stream : streams) {
      long next = Math.max(0, seen.getOrDefault(stream, 0L)) + 1;
      from.put(stream, next);
      all =
          all.thenCombine(
              node.journalRecords(stream, next, MOST_EVENTS),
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
          return ordered.size() < MOST_EVENTS;
        });
    return ordered;
  }

  private Answer answer(SortedMap<String, Long> seen, List<JournalRecord> records) {
    StringBuilder text = new StringBuilder(records.isEmpty() ? "id: " + id(seen) + "\n\n" : "");
    for (JournalRecord record : records) {
      seen.put(record.stream(), record.sequence());
      text.append("event: journal\nid: ").append(id(seen)).append("\ndata: ");
      text.append(NodeJson.event(codecs(), record).put("stream", record.stream())).append("\n\n");
    }
    return Answer.of(Status.OK, EVENT_STREAM, Bytes.utf8(text.toString()))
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
