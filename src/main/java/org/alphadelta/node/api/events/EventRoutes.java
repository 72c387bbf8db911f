package org.alphadelta.node.api.events;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Labeled;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.EventStream;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.http.Problem;
import org.alphadelta.node.api.http.ProblemException;
import org.alphadelta.node.api.http.Status;
import org.alphadelta.node.api.json.EventApi.GapEventJson;
import org.alphadelta.node.api.json.Topic;
import org.alphadelta.node.root.NodePort;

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
            ChangeEvents.ofPeers(node),
            ChangeEvents.ofConditions(node));
  }

  public List<HttpOperation> endpoints() {
    Class<?>[] data =
        Stream.concat(Stream.of(Topic.values()).map(Topic::data), Stream.of(GapEventJson.class))
            .distinct()
            .toArray(Class<?>[]::new);
    return List.of(
        HttpOperation.get(
                "/v1/events", "Follow the node as server-sent events", this::serveEventBatch)
            .withOperationId("followEvents", data)
            .withResponseMediaType(EventStream.MEDIA_TYPE)
            .withQuery(
                "topics", "Some of " + Topic.labels() + ", separated by commas. Default: all."));
  }

  /**
   * Returns the events after the request's {@code Last-Event-ID}. Without that header, the batch is
   * one {@code position} event.
   */
  private Answer serveEventBatch(Call call) {
    Set<Topic> topics =
        call.queryParam("topics").map(EventRoutes::parseTopics).orElse(Set.of(Topic.values()));
    List<EventSource> chosen =
        sources.stream().filter(source -> !Collections.disjoint(source.topics(), topics)).toList();
    Optional<String> lastId = call.lastEventId().filter(id -> !id.isEmpty());
    EventCursor cursor = lastId.map(EventRoutes::parseCursor).orElseGet(EventCursor::new);
    EventBatch batch = new EventBatch(topics, cursor);
    if (lastId.isEmpty()) {
      chosen.forEach(source -> source.skipToEnd(cursor));
      batch.writePositionEvent();
    } else {
      for (EventSource source : chosen) {
        if (source.hasNewEvents(cursor)) {
          batch.resetPerSourceSizeLimit();
          source.readInto(batch);
        }
      }
    }
    var sequel =
        new EventStream.Sequel(
            cursor.toString(),
            () -> chosen.stream().anyMatch(source -> source.hasNewEvents(cursor)));
    return Answer.of(Status.OK, EventStream.MEDIA_TYPE, batch.bytes()).withSequel(sequel);
  }

  private static EventCursor parseCursor(String id) {
    return Call.parseOrReject(
        "last-event-id", id, "an event id from this feed", EventCursor::parse);
  }

  private static Set<Topic> parseTopics(String list) {
    return Stream.of(list.split(",", -1))
        .map(
            name ->
                Labeled.of(Topic.class, name)
                    .orElseThrow(() -> unknownTopicError(Call.truncate(name))))
        .collect(Collectors.toSet());
  }

  private static ProblemException unknownTopicError(String name) {
    return Problem.of(Status.BAD_REQUEST, "unknown-topic", name, "some of " + Topic.labels())
        .withDetail("Unknown topic '" + name + "'. Use some of " + Topic.labels() + ".")
        .withHint("Separate topics by commas, or leave out the parameter to get all of them.")
        .toException();
  }
}
