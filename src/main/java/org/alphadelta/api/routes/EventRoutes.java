package org.alphadelta.api.routes;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.api.http.Answer;
import org.alphadelta.api.http.Call;
import org.alphadelta.api.http.EventStream;
import org.alphadelta.api.http.HttpOperation;
import org.alphadelta.api.http.Problem;
import org.alphadelta.api.http.ProblemException;
import org.alphadelta.api.http.Status;
import org.alphadelta.api.json.EventApi.GapEventJson;
import org.alphadelta.api.json.Topic;
import org.alphadelta.core.Labeled;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.node.NodePort;

/**
 * The route {@code /v1/events}. Each call returns one batch of server-sent events, and {@link
 * EventStream} repeats the call for as long as the client stays. See docs/reference/events.md.
 */
public final class EventRoutes {
  private final List<EventSource> sources;

  public EventRoutes(NodePort node, EventCodecs codecs) {
    this.sources =
        List.of(
            new BlockEvents(node.feed()),
            new JournalEvents(node, codecs),
            ChangeEvents.peers(node),
            ChangeEvents.conditions(node));
  }

  public List<HttpOperation> endpoints() {
    Class<?>[] data =
        Stream.concat(Stream.of(Topic.values()).map(Topic::data), Stream.of(GapEventJson.class))
            .distinct()
            .toArray(Class<?>[]::new);
    return List.of(
        HttpOperation.get("/v1/events", "Follow the node as server-sent events", this::follow)
            .named("followEvents", data)
            .producing(EventStream.MEDIA_TYPE)
            .with("topics", "Some of " + Topic.labels() + ", separated by commas. Default: all."));
  }

  /**
   * Returns the events after the request's {@code Last-Event-ID}. Without that header, the batch is
   * one {@code position} event.
   */
  private Answer follow(Call call) {
    Set<Topic> topics = call.text("topics").map(EventRoutes::topics).orElse(Set.of(Topic.values()));
    List<EventSource> chosen =
        sources.stream().filter(source -> !Collections.disjoint(source.topics(), topics)).toList();
    Optional<String> lastId = call.lastEventId().filter(id -> !id.isEmpty());
    EventCursor cursor = lastId.map(EventRoutes::cursor).orElseGet(EventCursor::new);
    EventBatch batch = new EventBatch(topics, cursor);
    if (lastId.isEmpty()) {
      chosen.forEach(source -> source.skipToEnd(cursor));
      batch.position();
    } else {
      for (EventSource source : chosen) {
        if (source.hasNews(cursor)) {
          batch.beginShare();
          source.read(batch);
        }
      }
    }
    var sequel =
        new EventStream.Sequel(
            cursor.toString(), () -> chosen.stream().anyMatch(source -> source.hasNews(cursor)));
    return Answer.of(Status.OK, EventStream.MEDIA_TYPE, batch.bytes()).followedBy(sequel);
  }

  private static EventCursor cursor(String id) {
    return Call.parsed("last-event-id", id, "an event id from this feed", EventCursor::parse);
  }

  private static Set<Topic> topics(String list) {
    return Stream.of(list.split(",", -1))
        .map(name -> Labeled.of(Topic.class, name).orElseThrow(() -> unknown(Call.brief(name))))
        .collect(Collectors.toSet());
  }

  private static ProblemException unknown(String name) {
    return Problem.of(Status.BAD_REQUEST, "unknown-topic", name, "some of " + Topic.labels())
        .withDetail("Unknown topic '" + name + "'. Use some of " + Topic.labels() + ".")
        .withHint("Separate topics by commas, or leave out the parameter to get all of them.")
        .exception();
  }
}
