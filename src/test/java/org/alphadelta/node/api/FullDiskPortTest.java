package org.alphadelta.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.alphadelta.node.api.http.HttpServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class FullDiskPortTest {
  @Test
  void aNodeThatWaitsForSpaceReportsItsDiskAndRefusesQueries() throws Exception {
    try (HttpServer port =
            RestServer.ofFullDisk(() -> 4096, RestSettings.STANDARD).bind("127.0.0.1", 0);
        HttpClient client = HttpClient.newHttpClient()) {
      assertThat(get(client, port, "/metrics").body().lines())
          .contains(
              "adn_disk_free_bytes 4096.0",
              "adn_condition{code=\"disk-low\",severity=\"warning\"} 1.0",
              "adn_condition{code=\"chain-stalled\",severity=\"critical\"} 0.0");
      HttpRequest broadcast =
          HttpRequest.newBuilder(URI.create("http://" + port + "/network/transaction/broadcast"))
              .POST(HttpRequest.BodyPublishers.ofString("a transaction"))
              .build();
      assertThat(
              List.of(
                  get(client, port, "/readyz"),
                  get(client, port, "/readyz?verbose"),
                  get(client, port, "/testnet/alpha/height/latest"),
                  client.send(broadcast, HttpResponse.BodyHandlers.ofString())))
          .allSatisfy(
              refused -> {
                assertThat(refused.statusCode()).isEqualTo(503);
                assertThat(refused.body()).contains("urn:adn:problem:disk-full");
              });
    }
  }

  private static HttpResponse<String> get(HttpClient client, HttpServer port, String path)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create("http://" + port + path)).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
