package org.alphadelta.node.api.routes;

import static org.alphadelta.node.api.http.RouteTable.await;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.read.StateJson;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.JournalApi.EventJson;
import org.alphadelta.node.api.json.JournalApi.EventsJson;
import org.alphadelta.node.api.json.JournalApi.StreamStateJson;
import org.alphadelta.node.api.json.JournalApi.StreamStatesJson;
import org.alphadelta.node.api.json.JournalApi.StreamsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.root.NodePort;
import org.alphadelta.node.runtime.Journaled;

/** Routes for the journal: its streams, their events and state hashes. */
public final class JournalRoutes {
  private final NodePort node;
  private final EventCodecs codecs;

  /**
   * Caches, for each journal stream, the hash of the state that results from replaying the stream.
   * Repeated requests therefore do not recompute the hash.
   */
  private final Map<String, Digest> digests = new ConcurrentHashMap<>();

  private record Digest(HashChain position, Hash state) {}

  public JournalRoutes(NodePort node, EventCodecs codecs) {
    this.node = node;
    this.codecs = codecs;
  }

  public List<HttpOperation> endpoints() {
    return List.of(
        HttpOperation.get("/v1/journal/streams", "List the journal's streams", this::serveStreams)
            .withOperationId("listStreams", StreamsJson.class),
        JournalPage.withPagingQueries(
                HttpOperation.get(
                    "/v1/journal/streams/{stream}/events",
                    "List a stream's events",
                    this::serveEvents))
            .withOperationId("listEvents", EventsJson.class),
        HttpOperation.get(
                "/v1/journal/state", "Get the hash of each stream's state", this::serveStateHashes)
            .withOperationId("getJournalState", StreamStatesJson.class));
  }

  private Answer serveStreams(Call call) {
    return Answer.ok(StreamsJson.of(await(node.history().readStreams())));
  }

  private Answer serveEvents(Call call) {
    // Descriptions name validators by address, and an address depends on the network.
    EventCodecs named = codecs.withNetwork(node.network());
    JournalPage page = JournalPage.read(node, call);
    return Answer.ok(
        new EventsJson(
            page.stream(),
            page.nextSequence(),
            Json.mapList(page.records(), r -> toEventJson(named, r, Optional.empty()))));
  }

  public static EventJson toEventJson(
      EventCodecs named, JournalRecord record, Optional<String> stream) {
    return new EventJson(
        record.sequence(),
        record.manifest(),
        record.timeMillis(),
        Optional.of(named.occurredMillis(record)),
        record.previous(),
        record.link(),
        record.payload(),
        record.correlation().map(Object::toString),
        record.cause().map(Object::toString),
        named.decode(record).label(),
        named.describe(record),
        stream);
  }

  private Answer serveStateHashes(Call call) {
    var json = new StreamStatesJson(Json.mapList(node.journal().states(), this::hashStreamState));
    return Answer.ok(json);
  }

  private StreamStateJson hashStreamState(Journaled<?, ?> journaled) {
    HashChain position = journaled.chain();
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
}
