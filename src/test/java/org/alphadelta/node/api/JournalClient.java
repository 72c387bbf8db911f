package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.EventReader;
import org.alphadelta.operator.client.NodeHttpClient;

/** Follows the journal across connections, and demands that each event links to the last one. */
public final class JournalClient {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Map<String, String> ends = new TreeMap<>();
  private String lastId = "0";
  private long takeovers;

  public long takeovers() {
    return takeovers;
  }

  public Set<String> streams() {
    return ends.keySet();
  }

  /**
   * Reads on for one connection, and returns whether it has then seen this many takeovers in all.
   */
  public boolean readsTakeovers(int port, long count) {
    NodeHttpClient node = NodeHttpClient.at(URI.create("http://127.0.0.1:" + port));
    long start = System.nanoTime();
    try (EventReader events = node.openEventStream("/v1/events?topics=journal", lastId)) {
      while (takeovers < count && System.nanoTime() - start < PATIENCE.toNanos()) {
        EventReader.Message message = events.next();
        if (!message.type().isEmpty()) {
          take(message);
        }
      }
      return takeovers == count;
    } catch (IOException | OperatorError closed) {
      return false;
    } finally {
      node.shutdown();
    }
  }

  private void take(EventReader.Message message) {
    assertThat(message.type()).isEqualTo("journal");
    JsonNode event = Json.parse(message.data());
    String stream = event.path("stream").asText();
    assertThat(event.path("previous").asText())
        .as(message.id())
        .isEqualTo(ends.getOrDefault(stream, JournalRecord.NOTHING_BEFORE.hex()));
    ends.put(stream, event.path("link").asText());
    lastId = message.id();
    takeovers += event.path("manifest").asText().startsWith("node.seat-taken") ? 1 : 0;
  }
}
