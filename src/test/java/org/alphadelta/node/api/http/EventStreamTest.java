package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.api.EventClient;
import org.alphadelta.node.api.FakeNode;
import org.alphadelta.node.api.RestServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The journal's live stream, over sockets. */
@Tag("slow")
class EventStreamTest {
  private static final int SLOTS = 8;
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final FakeNode node = new FakeNode();
  private final List<EventClient> readers = new ArrayList<>();
  private final HttpServer server =
      HttpServer.listen(
              "127.0.0.1",
              0,
              new HttpGateway(
                  new RouteTable(RestServer.endpoints(node, NodeEvents.codecs(), List.of())),
                  authorization -> Optional.empty()),
              new ConnectionEviction(SLOTS, SLOTS))
          .serve();

  private EventClient reader(String lastEventId) throws IOException {
    readers.add(new EventClient(server.port(), lastEventId));
    return readers.getLast();
  }

  private static String numbers(EventClient reader) throws IOException {
    return reader.next("id: ").replaceAll("~[0-9a-f]{16}", "");
  }

  @AfterEach
  void close() throws IOException {
    for (EventClient reader : readers) {
      reader.close();
    }
    server.close();
  }

  @Test
  void streamsNewEventsWithKeepAlivesBetweenThem() throws IOException {
    EventClient reader = reader("governor=1,genesis=2");
    assertThat(reader.next("Content-Type: ")).isEqualTo("text/event-stream");
    assertThat(reader.next("event: ")).isEqualTo("journal");
    assertThat(numbers(reader)).isEqualTo("genesis=2,governor=2");
    assertThat(reader.next("data: "))
        .contains("\"correlation\":\"proposal ", "\"stream\":\"governor\"");
    assertThat(reader.next(": ")).isEqualTo("keep-alive");

    node.votes = 450;
    for (int sequence = 3; sequence <= 451; sequence++) {
      assertThat(numbers(reader)).isEqualTo("genesis=2,governor=" + sequence);
    }
    reader.close();
    await().atMost(PATIENCE).until(() -> server.countConnections() == 0);
  }

  @Test
  void startsAtTheEndUnlessAskedForAllEvents() throws IOException {
    EventClient fresh = reader("");
    assertThat(fresh.next("X-Accel-Buffering: ")).isEqualTo("no");
    assertThat(fresh.next("event: ")).isEqualTo("position");
    assertThat(numbers(fresh)).isEqualTo("genesis=2,governor=2");
    assertThat(fresh.next("data: ")).isEqualTo("{}");
    assertThat(numbers(reader("0"))).isEqualTo("genesis=1");
  }

  @Test
  void idleStreamsAreLimitedAndDoNotLockOutNewClients() throws IOException {
    for (int i = 0; i < 3 * SLOTS; i++) {
      assertThat(reader("genesis=2,governor=2").next("retry: ")).isEqualTo("1000");
    }
    assertThat(server.countConnections()).isLessThanOrEqualTo(SLOTS);
    node.votes = 2;
    assertThat(numbers(readers.getLast())).isEqualTo("genesis=2,governor=3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"yesterday", "7", "governor=1~", "governor=1~xyz", "governor=9223372036854775807"})
  void anIdOfAnotherStreamIsRefused(String id) throws IOException {
    assertThat(reader(id).next("HTTP/1.1 ")).startsWith("400");
  }
}
