package org.alphadelta.cli.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.alphadelta.api.json.JournalApi.StreamsJson;
import org.alphadelta.cli.StubServer;
import org.alphadelta.client.NodeHttpClient;
import org.junit.jupiter.api.Test;

class RemoteRecordsTest {
  @Test
  void findsTheMachinesStreamsWhichOlderClientsDoNotSee() throws IOException {
    List<String> names = List.of("node", "node@m1", "ratifier");
    try (StubServer node = new StubServer()) {
      node.on("GET /v1/journal/streams", StreamsJson.of(names));
      NodeHttpClient client = NodeHttpClient.at(URI.create(node.url()));

      assertThat(client.get("/v1/journal/streams").path("streams"))
          .hasToString("[\"node\",\"ratifier\"]");
      assertThat(RemoteRecords.of(client, /* isAdminPort= */ false).allStreams()).isEqualTo(names);
      client.shutdown();
    }
  }
}
