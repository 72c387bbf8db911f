package org.alphadelta.node.api.journal;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.inspect.read.EventFilter;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.JournalViewApi.ExplanationJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalDetailJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalEntriesJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalEntryJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalSummaryJson;
import org.alphadelta.node.api.json.JournalViewApi.JournalVerificationJson;
import org.alphadelta.node.api.json.JournalViewApi.MissedJson;
import org.alphadelta.node.api.json.JournalViewApi.StreamEndJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.TimelineApi;

/** The routes that search, explain and verify a journal. */
public final class BrowsingRoutes {
  static final String EXPLAIN = "/v1/journal/explain/{topic}";
  static final String VERIFY = "/v1/journal/verification";
  static final int DEFAULT_EVENTS = 50;
  static final int MAX_EVENTS = 200;
  private static final int MAX_TEXT = 200;

  /** A search ends after this many events, and the client continues from there. */
  static final int MAX_SEARCHED = 4_000;

  /** The same limit for the bytes of the events' payloads. */
  private static final long MAX_SEARCHED_BYTES = 4 << 20;

  private final ServedJournal journal;
  private final Analyses analyses;

  public BrowsingRoutes(ServedJournal journal) {
    this.journal = journal;
    this.analyses = new Analyses(journal, MonotonicClock.system());
  }

  Analyses analyses() {
    return analyses;
  }

  public List<HttpOperation> endpoints() {
    return List.of(
        jsonRoute("/v1/journal", "Get the journal's size and event types", call -> summary())
            .withOperationId("getJournal", JournalSummaryJson.class),
        jsonRoute("/v1/journal/events", "Search the events of all streams", this::search)
            .withOperationId("searchJournal", JournalEntriesJson.class)
            .withQuery(
                "stream",
                "Streams, separated by commas. Default: all, but the audit only if `type` names its events.")
            .withQuery("type", "Event types such as vote-cast, separated by commas. Default: all.")
            .withQuery("subject", "A proposal id or an Alpha genesis hash, or its first digits.")
            .withQuery("since_millis", "The earliest time, in Unix milliseconds.")
            .withQuery("until_millis", "The latest time, in Unix milliseconds.")
            .withQuery("text", "A part of the event's sentence. Case is ignored.")
            .withQuery(
                "severity",
                "The least urgent severity: critical, warning or info (default). A recovery matches if its trouble does.")
            .withQuery("order", "Which events come first: newest (default) or oldest.")
            .withQuery("cursor", "The `start` or `next` of an earlier page with the same filters.")
            .withQuery("limit", "The maximum number of events, up to 200. Default: 50.")
            .withQuery("fields", "Whether to include the decoded events. Default: false."),
        jsonRoute(
                "/v1/journal/streams/{stream}/events/{sequence}",
                "Get an event with its causes and effects",
                this::readEventDetail)
            .withOperationId("getJournalEvent", JournalDetailJson.class),
        jsonRoute(
                EXPLAIN,
                "Explain a topic from the journal",
                call -> analyses.pollExplanation(call.pathParam("topic"), call.queryParam("id")))
            .withOperationId("explainJournal", ExplanationJson.class)
            .withQuery("id", "The item, as for `adn journal explain`. Default: the newest."),
        jsonRoute(
                "/v1/journal/timeline",
                "Get the steps of an upgrade",
                call -> analyses.pollTimeline(call.queryParam("id")))
            .withOperationId("getUpgradeTimeline", TimelineApi.TimelineJson.class)
            .withQuery(
                "id", "A proposal id, or its first digits. Default: the one that matters now."),
        jsonRoute(
                "/v1/journal/missed",
                "List the incidents: missed heights, stalls, stops and conditions",
                call ->
                    analyses.pollMissedHeights(
                        call.queryNumber("since_millis", 0, 0, Long.MAX_VALUE),
                        call.queryNumber("until_millis", Long.MAX_VALUE, 0, Long.MAX_VALUE)))
            .withOperationId("listMissedHeights", MissedJson.class)
            .withQuery("since_millis", "The earliest time, in Unix milliseconds.")
            .withQuery("until_millis", "The latest time, in Unix milliseconds."),
        jsonRoute(VERIFY, "Verify the journal", call -> analyses.pollVerification())
            .withOperationId("verifyJournal", JournalVerificationJson.class));
  }

  private static HttpOperation jsonRoute(
      String template, String summary, Function<Call, Record> json) {
    return HttpOperation.get(template, summary, call -> Answer.ok(json.apply(call)));
  }

  private JournalSummaryJson summary() {
    List<StreamEndJson> streams =
        Json.mapList(
            journal.lastSequences().entrySet(),
            end -> new StreamEndJson(end.getKey(), end.getValue()));
    return new JournalSummaryJson(
        journal.isLive() ? "node" : "home",
        streams.stream().mapToLong(StreamEndJson::last).sum(),
        streams,
        journal.codecs().kinds(),
        journal.problems());
  }

  private JournalEntriesJson search(Call call) {
    boolean isForward = isOldestFirst(call);
    boolean withFields = call.queryFlag("fields");
    int limit = (int) call.queryNumber("limit", DEFAULT_EVENTS, 1, MAX_EVENTS);
    SortedMap<String, Long> ends = journal.lastSequences();
    Optional<JournalCursor> given =
        call.queryParam("cursor")
            .map(
                text ->
                    Call.parseOrReject(
                        "cursor", text, "the cursor of a page", JournalCursor::parse));
    EventFilter filter = parseFilter(call);
    RecordSource records = journal.records();
    Map<String, Long> origin = Maps.transformValues(ends, end -> isForward ? 0L : end);
    SortedMap<String, Long> position = new TreeMap<>(origin);
    List<String> diverged =
        given.map(cursor -> seekToCursor(cursor, ends, records, position)).orElse(List.of());
    position.putAll(Maps.filterKeys(origin, diverged::contains));
    JournalCursor start = JournalCursor.at(position, records);
    Map<String, Long> wanted = Maps.filterKeys(position, filter::includesExceptUnrequestedAudit);
    Timeline timeline =
        isForward
            ? Timeline.forwardFrom(records, wanted, ends)
            : Timeline.backwardFrom(records, wanted);

    EventDetails details = new EventDetails(records, ends, journal.codecs());
    List<JournalEntryJson> found = new ArrayList<>();
    long searched = 0;
    long bytes = 0;
    while (found.size() < limit
        && searched < MAX_SEARCHED
        && bytes < MAX_SEARCHED_BYTES
        && timeline.hasNext()) {
      Timeline.Item item = timeline.next();
      searched += item.last() - item.at().sequence() + 1;
      bytes += item.asRecord().map(record -> record.payload().length()).orElse(0);
      if (filter.matches(item, details.codecs())) {
        found.add(details.toListEntry(item, withFields));
      }
    }
    position.putAll(timeline.position());
    return new JournalEntriesJson(
        found,
        start.toString(),
        JournalCursor.at(position, records).toString(),
        timeline.hasNext(),
        searched,
        diverged.stream().anyMatch(filter::includesExceptUnrequestedAudit));
  }

  /**
   * Moves {@code position} to a client's cursor. Returns the streams whose history differs from the
   * client's.
   */
  private List<String> seekToCursor(
      JournalCursor cursor,
      Map<String, Long> ends,
      RecordSource records,
      Map<String, Long> position) {
    ends.forEach(
        (stream, end) -> position.put(stream, Math.min(cursor.bookmarkOf(stream).sequence(), end)));
    return cursor.divergedStreams(JournalCursor.at(position, records));
  }

  /** Unknown streams and types are allowed, and match nothing. */
  static EventFilter parseFilter(Call call) {
    String text = call.queryParam("text").orElse("");
    if (text.length() > MAX_TEXT) {
      throw Problem.malformed("text", Call.truncate(text), "at most " + MAX_TEXT + " characters")
          .toException();
    }
    Optional<String> subject = call.queryParam("subject");
    if (subject.isPresent() && !subject.get().matches("[0-9a-fA-F]{4,64}")) {
      throw Problem.malformed("subject", Call.truncate(subject.get()), "4 to 64 hexadecimal digits")
          .toException();
    }
    String severity = call.queryParam("severity").orElse(Severity.INFO.label());
    return new EventFilter(
        parseNames(call, "stream"),
        parseNames(call, "type"),
        subject.orElse(""),
        call.queryNumber("since_millis", 0, 0, Long.MAX_VALUE),
        call.queryNumber("until_millis", Long.MAX_VALUE, 0, Long.MAX_VALUE),
        text,
        Labeled.of(Severity.class, severity)
            .orElseThrow(
                () ->
                    Problem.malformed(
                            "severity", Call.truncate(severity), "critical, warning or info")
                        .toException()));
  }

  private static Set<String> parseNames(Call call, String parameter) {
    return Set.copyOf(
        Splitter.on(',').omitEmptyStrings().splitToList(call.queryParam(parameter).orElse("")));
  }

  static boolean isOldestFirst(Call call) {
    return switch (call.queryParam("order").orElse("newest")) {
      case "oldest" -> true;
      case "newest" -> false;
      case String other ->
          throw Problem.malformed("order", Call.truncate(other), "newest or oldest").toException();
    };
  }

  private JournalDetailJson readEventDetail(Call call) {
    String stream = call.pathParam("stream");
    long sequence = Call.parseNumber("sequence", call.pathParam("sequence"), 1, Long.MAX_VALUE);
    EventId id = new EventId(stream, sequence);
    SortedMap<String, Long> ends = journal.lastSequences();
    return new EventDetails(journal.records(), ends, journal.codecs())
        .readDetail(id)
        .orElseThrow(() -> unknownEventError(id));
  }

  private ProblemException unknownEventError(EventId id) {
    SortedMap<String, Long> ends = journal.lastSequences();
    Long last = ends.get(id.stream());
    if (last == null) {
      String name = Call.truncate(id.stream());
      return Problem.of(Status.NOT_FOUND, "unknown-stream", name, "one of " + ends.keySet())
          .withDetail("The journal has no stream '" + name + "'.")
          .toException();
    }
    String range = "a number from 1 to " + last;
    return Problem.of(Status.NOT_FOUND, "unknown-event", id.toString(), range)
        .withDetail("The event " + id + " does not exist yet. Use " + range + ".")
        .toException();
  }
}
