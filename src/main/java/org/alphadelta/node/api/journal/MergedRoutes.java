package org.alphadelta.node.api.journal;

import com.google.common.base.Suppliers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.journal.inspect.explain.IncidentStory;
import org.alphadelta.journal.inspect.explain.ObservedJournal;
import org.alphadelta.journal.inspect.read.EventFilter;
import org.alphadelta.journal.inspect.read.MergedTimeline.Line;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.json.JournalViewApi.JournalEntryJson;
import org.alphadelta.node.api.json.JournalViewApi.MissedJson;
import org.alphadelta.node.api.json.JournalViewApi.MissedReportJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.NameJson;
import org.alphadelta.node.api.json.ValidatorApi.NamesJson;

/**
 * The routes of {@code adn journal serve}. Each journal has its own {@link BrowsingRoutes}, which
 * the query parameter {@code origin} selects. Without it, explanations and verdicts cover all
 * journals. Three more routes are only for the console.
 *
 * @param journals the journals by name, beginning with the default
 * @param unopened the names of the journals that could not be opened
 * @param lines their merged events, oldest first; empty for a single journal
 * @param names the names from each source that was given, even if it could not be read
 * @param problems why the merged events are incomplete
 */
public record MergedRoutes(
    Map<String, ServedJournal> journals,
    List<String> unopened,
    List<Line> lines,
    List<ValidatorNames> names,
    List<String> problems) {
  record SourcesJson(
      List<String> origins,
      long events,
      List<String> streams,
      List<NameJson> names,
      List<String> problems) {}

  /** The line's time replaces the event's, because another copy may know the block's time. */
  record LineJson(
      JournalEntryJson event,
      @Json.Numeric long occurredMillis,
      List<String> origins,
      boolean disputed) {}

  /** A cursor is the number of older lines. */
  record LinesJson(List<LineJson> events, long start, long next, boolean more, long searched) {}

  public List<HttpOperation> endpoints() {
    Map<String, List<HttpOperation>> routes = new LinkedHashMap<>();
    Map<String, Analyses> analyses = new LinkedHashMap<>();
    journals.forEach(
        (name, journal) -> {
          BrowsingRoutes own = new BrowsingRoutes(journal);
          routes.put(name, own.endpoints());
          analyses.put(name, own.analyses());
        });
    JointAnswers joint = new JointAnswers(analyses, unopened);
    Map<String, Function<Call, Record>> ofAll =
        names.size() == 1
            ? Map.of()
            : Map.of(
                BrowsingRoutes.EXPLAIN,
                call -> joint.pollExplanation(call.pathParam("topic"), call.queryParam("id")),
                BrowsingRoutes.VERIFY,
                call -> joint.pollVerification());
    List<HttpOperation> first = routes.values().iterator().next();
    List<HttpOperation> all = new ArrayList<>();
    for (HttpOperation route : first) {
      int index = all.size();
      all.add(
          route
              .withQuery(
                  "origin",
                  "A journal's name. Default: all for an explanation or a verdict, else the first.")
              .withHandler(
                  call -> {
                    Optional<String> origin = call.queryParam("origin");
                    Function<Call, Record> forAll = ofAll.get(route.template());
                    if (origin.isEmpty() && forAll != null) {
                      return Answer.ok(forAll.apply(call));
                    }
                    List<HttpOperation> chosen =
                        origin.isPresent() ? routes.get(origin.get()) : first;
                    return chosen == null
                        ? Problem.malformed(
                                "origin",
                                Call.truncate(origin.orElse("")),
                                "one of " + routes.keySet())
                            .toAnswer()
                        : chosen.get(index).handler().handle(call);
                  }));
    }
    all.add(HttpOperation.get("/console/sources", "The journals", call -> Answer.ok(sources())));
    all.add(
        HttpOperation.get("/console/merged", "Their events", call -> Answer.ok(search(call)))
            .withAnyQuery());
    Supplier<IncidentStory> story = Suppliers.memoize(this::readIncidentsOfAllJournals);
    all.add(
        HttpOperation.get(
                "/console/missed",
                "Their incidents",
                call -> Answer.ok(selectIncidents(story.get(), call)))
            .withAnyQuery());
    return all;
  }

  private IncidentStory readIncidentsOfAllJournals() {
    return IncidentStory.of(
        Json.mapList(
            journals.entrySet(),
            one ->
                ObservedJournal.read(
                    one.getKey(),
                    one.getValue().records(),
                    one.getValue().codecs(),
                    IncidentStory.RECENT_EVENTS)));
  }

  private static MissedJson selectIncidents(IncidentStory story, Call call) {
    IncidentStory period =
        story.limitToPeriod(
            call.queryNumber("since_millis", 0, 0, Long.MAX_VALUE),
            call.queryNumber("until_millis", Long.MAX_VALUE, 0, Long.MAX_VALUE));
    return new MissedJson(
        "done", Optional.of(MissedReportJson.of(period, Analyses.MAX_INCIDENTS_OF_A_KIND)));
  }

  /** The console looks up names without an address's prefix, so one network serves for all. */
  private SourcesJson sources() {
    return new SourcesJson(
        names.size() > 1 ? List.copyOf(journals.keySet()) : List.of(),
        lines.size(),
        journals.values().stream()
            .flatMap(one -> one.lastSequences().keySet().stream())
            .distinct()
            .sorted()
            .toList(),
        journals.values().stream()
            .flatMap(one -> one.codecs().network().stream())
            .findFirst()
            .map(network -> NamesJson.of(network, ValidatorNames.mergeUndisputed(names)).names())
            .orElse(List.of()),
        problems);
  }

  private LinesJson search(Call call) {
    boolean isForward = BrowsingRoutes.isOldestFirst(call);
    EventFilter filter = BrowsingRoutes.parseFilter(call);
    long limit =
        call.queryNumber("limit", BrowsingRoutes.DEFAULT_EVENTS, 1, BrowsingRoutes.MAX_EVENTS);
    int start = (int) call.queryNumber("cursor", isForward ? 0 : lines.size(), 0, lines.size());
    List<Line> rest =
        isForward ? lines.subList(start, lines.size()) : lines.subList(0, start).reversed();
    List<LineJson> found = new ArrayList<>();
    int searched = 0;
    while (searched < Math.min(rest.size(), BrowsingRoutes.MAX_SEARCHED) && found.size() < limit) {
      Line line = rest.get(searched++);
      if (filter.includesExceptUnrequestedAudit(line.firstCopy().item().at().stream())
          && line.matches(filter, () -> names)) {
        EventDetails details =
            new EventDetails(
                RecordSource.of(List.of()), Map.of(), line.firstCopy().origin().codecs());
        found.add(
            new LineJson(
                details.toListEntry(line.firstCopy().item(), false),
                line.firstCopy().item().asRecord().isPresent() ? line.occurredMillis() : 0,
                line.journalNames(),
                line.isDisputed()));
      }
    }
    int next = isForward ? start + searched : start - searched;
    return new LinesJson(found, start, next, searched < rest.size(), searched);
  }
}
