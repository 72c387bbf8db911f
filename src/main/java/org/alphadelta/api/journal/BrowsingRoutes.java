package org.alphadelta.api.journal;

import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.JournalViewApi.ExplanationJson;
import org.alphadelta.api.json.JournalViewApi.JournalDetailJson;
import org.alphadelta.api.json.JournalViewApi.JournalEntriesJson;
import org.alphadelta.api.json.JournalViewApi.JournalSummaryJson;
import org.alphadelta.api.json.JournalViewApi.JournalVerificationJson;
import org.alphadelta.api.json.JournalViewApi.StreamRangeJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;

/** The routes that search, explain and verify a journal. */
public final class BrowsingRoutes {
  private static final int DEFAULT_EVENTS = 50;
  private static final int MAX_EVENTS = 200;

  private final ServedJournal journal;
  private final Segments segments;
  private final Analyses analyses;

  public BrowsingRoutes(ServedJournal journal) {
    this.journal = journal;
    this.segments = new Segments(journal);
    this.analyses = new Analyses(journal, MonotonicClock.system());
  }

  public List<HttpOperation> endpoints() {
    return List.of(
        get("/v1/journal", "Get the journal's size and event types", call -> summary())
            .named("getJournal", JournalSummaryJson.class),
        get("/v1/journal/events", "Search the events of all streams", this::search)
            .named("searchJournal", JournalEntriesJson.class)
            .with("stream", "Streams, separated by commas. Default: all.")
            .with("type", "Event types such as vote-cast, separated by commas. Default: all.")
            .with("subject", "A proposal id or an Alpha genesis hash, or its first digits.")
            .with("since_millis", "The earliest time, in Unix milliseconds.")
            .with("until_millis", "The latest time, in Unix milliseconds.")
            .with("text", "A part of the event's sentence. Case is ignored.")
            .with("order", "Which events come first: newest (default) or oldest.")
            .with("cursor", "The `start` or `next` of an earlier page with the same filters.")
            .with("limit", "The maximum number of events, up to 200. Default: 50.")
            .with("fields", "Whether to include the decoded events. Default: false."),
        get(
                "/v1/journal/streams/{stream}/events/{sequence}",
                "Get an event with its causes and effects",
                this::event)
            .named("getJournalEvent", JournalDetailJson.class),
        get(
                "/v1/journal/explain/{topic}",
                "Explain a topic from the journal",
                call -> analyses.explanation(call.pathParam("topic"), call.text("id")))
            .named("explainJournal", ExplanationJson.class)
            .with("id", "The item, as for `adn journal explain`. Default: the newest."),
        get("/v1/journal/verification", "Verify the journal", call -> analyses.verification())
            .named("verifyJournal", JournalVerificationJson.class));
  }

  private static HttpOperation get(String template, String summary, Function<Call, Record> json) {
    return HttpOperation.get(template, summary, call -> Answer.ok(json.apply(call)));
  }

  private JournalSummaryJson summary() {
    List<StreamRangeJson> streams =
        Json.list(
            journal.ends().entrySet(),
            end -> new StreamRangeJson(end.getKey(), segments.first(end.getKey()), end.getValue()));
    return new JournalSummaryJson(
        journal.isLive() ? "node" : "home",
        streams.stream().mapToLong(range -> range.last() - range.first() + 1).sum(),
        streams,
        journal.codecs().kinds(),
        journal.problems());
  }

  private JournalEntriesJson search(Call call) {
    boolean isForward = isOldestFirst(call);
    boolean withFields = call.flag("fields");
    int limit = (int) call.number("limit", DEFAULT_EVENTS, 1, MAX_EVENTS);
    SortedMap<String, Long> ends = journal.ends();
    JournalCursor start =
        call.text("cursor")
            .map(text -> Call.parsed("cursor", text, "the cursor of a page", JournalCursor::parse))
            .orElse(isForward ? JournalCursor.BEGINNING : new JournalCursor(ends));
    EventCodecs codecs = journal.codecs();
    Search.Page page =
        new Search(segments, codecs, EventCriteria.of(call), isForward).run(ends, start, limit);
    EventDetails details = new EventDetails(journal, segments, codecs);
    return new JournalEntriesJson(
        Json.list(page.found(), found -> details.brief(found.stream(), found.entry(), withFields)),
        start.toString(),
        page.next().toString(),
        page.more(),
        page.searched());
  }

  private static boolean isOldestFirst(Call call) {
    return switch (call.text("order").orElse("newest")) {
      case "oldest" -> true;
      case "newest" -> false;
      case String other ->
          throw Problem.malformed("order", Call.brief(other), "newest or oldest").exception();
    };
  }

  private JournalDetailJson event(Call call) {
    String stream = call.pathParam("stream");
    long sequence = Call.number("sequence", call.pathParam("sequence"), 1, Long.MAX_VALUE);
    EventId id = new EventId(stream, sequence);
    return new EventDetails(journal, segments, journal.codecs())
        .detail(id)
        .orElseThrow(() -> unknown(id));
  }

  private ProblemException unknown(EventId id) {
    SortedMap<String, Long> ends = journal.ends();
    Long last = ends.get(id.stream());
    if (last == null) {
      String name = Call.brief(id.stream());
      return Problem.of(Status.NOT_FOUND, "unknown-stream", name, "one of " + ends.keySet())
          .withDetail("The journal has no stream '" + name + "'.")
          .exception();
    }
    String range = "a number from " + segments.first(id.stream()) + " to " + last;
    String why = id.sequence() > last ? " does not exist yet" : " was pruned";
    return Problem.of(Status.NOT_FOUND, "unknown-event", id.toString(), range)
        .withDetail("The event " + id + why + ". Use " + range + ".")
        .exception();
  }
}
