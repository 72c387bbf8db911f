package org.alphadelta.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.harness.Ports;
import org.alphadelta.journal.Bookmark;
import org.alphadelta.node.api.EventClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A node behind real nginx and HAProxy. Clients connect from different loopback addresses. {@code
 * .ci/run} installs the npm package eventsource, and names its module in {@code TEST_EVENTSOURCE}.
 */
@NotInMainnetBuild
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ReverseProxyIT {
  private static final String LIBRARY = System.getenv().getOrDefault("TEST_EVENTSOURCE", "");
  private static final String EVENTS = "/v1/events?topics=journal";
  private static final String HEIGHT = "GET /network/alpha/height/latest";
  private static final String ORIGIN = "https://wallet.example";
  private static final int PER_CLIENT = 8;

  /** Prints a line for each event of an EventSource that has no reconnection code of its own. */
  private static final String PROGRAM =
      """
      const [library, url] = process.argv.slice(1);
      const source = new (require(library).EventSource)(url);
      source.addEventListener("open", () => console.log("open"));
      source.addEventListener("error", () => console.log(source.readyState === 2 ? "gave up" : "retrying"));
      source.addEventListener("position", event => console.log("position " + event.lastEventId));
      source.addEventListener("journal", event => {
        const record = JSON.parse(event.data);
        console.log("event " + record.stream + "=" + record.sequence);
      });
      process.stdin.resume().on("end", () => process.exit());
      """;

  private final List<AutoCloseable> started = new ArrayList<>();
  private Path directory;
  private SoleValidator sole;
  private int nodePort;
  private List<ReverseProxy> documented;
  private ReverseProxy plain;

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    assumeTrue(ReverseProxy.isInstalled(), "no nginx or no HAProxy");
    directory = temporary;
    nodePort = Ports.free(1, 0).getFirst();
    sole = closedLater(SoleValidator.onDemand(directory.resolve("node")));
    Files.writeString(
        sole.home().resolve("config/adn.conf"),
        String.join(
            "\n",
            "",
            ReverseProxy.documented("hocon"),
            "adn.rest.port = " + nodePort,
            "adn.rest.max-requests-per-client = " + PER_CLIENT,
            "adn.rest.cors-origins = [\"" + ORIGIN + "\"]"),
        StandardOpenOption.APPEND);
    sole.start();
    documented =
        List.of(
            closedLater(
                ReverseProxy.nginx(
                    ReverseProxy.documented("nginx"), directory.resolve("nginx"), nodePort)),
            closedLater(
                ReverseProxy.haproxy(
                    ReverseProxy.documented("haproxy"), directory.resolve("haproxy"), nodePort)));
    plain =
        closedLater(
            ReverseProxy.nginx(ReverseProxy.PLAIN_NGINX, directory.resolve("plain"), nodePort));
  }

  private <T extends AutoCloseable> T closedLater(T resource) {
    started.add(resource);
    return resource;
  }

  @AfterAll
  void stop() throws Exception {
    for (AutoCloseable resource : started.reversed()) {
      resource.close();
    }
  }

  @Test
  void aHundredClientsThroughOneProxyAreAllServed() throws IOException {
    for (ReverseProxy proxy : documented) {
      for (Socket query : fromAHundredClients(proxy, HEIGHT)) {
        assertThat(all(query)).as(proxy.name()).startsWith("HTTP/1.1 200 ").contains("height");
      }
      List<Socket> streams = fromAHundredClients(proxy, "GET " + EVENTS);
      for (Socket stream : streams) {
        assertThat(head(stream)).as(proxy.name()).contains("event: position");
      }
      for (Socket stream : streams) {
        stream.close();
      }
    }
  }

  private static List<Socket> fromAHundredClients(ReverseProxy proxy, String request)
      throws IOException {
    List<Socket> clients = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      clients.add(send(proxy.port(), "127.0.1." + i, request));
    }
    return clients;
  }

  @Test
  void aGreedyClientGets429WhateverItForgesAndOthersAreServed() throws IOException {
    int subnet = 2;
    for (ReverseProxy proxy : documented) {
      String greedy = "127.0." + subnet++ + ".1";
      List<Socket> streams = new ArrayList<>();
      for (int i = 0; i < PER_CLIENT; i++) {
        streams.add(
            send(
                proxy.port(),
                greedy,
                "GET " + EVENTS,
                "X-Forwarded-For: 6.6.6." + i,
                "Forwarded: for=7.7.7." + i));
        assertThat(head(streams.getLast())).contains("event: position");
      }

      assertThat(all(send(proxy.port(), greedy, HEIGHT, "X-Forwarded-For: 127.0.0.1")))
          .as(proxy.name())
          .startsWith("HTTP/1.1 429 ")
          .containsIgnoringCase("Retry-After: 1");
      assertThat(all(send(proxy.port(), "127.0.9.1", HEIGHT))).startsWith("HTTP/1.1 200 ");
      for (Socket stream : streams) {
        stream.close();
      }
    }
  }

  @Test
  void theEventStreamPassesTheDefaultsOfNginx() throws IOException {
    try (EventClient client = new EventClient(plain.port(), "")) {
      assertThat(client.next("event: ")).isEqualTo("position");
      assertThat(client.next(": ")).isEqualTo("keep-alive");
    }
  }

  @Test
  void aConfiguredOriginMayUseOnlyThePublicPort() throws IOException {
    String origin = "Origin: " + ORIGIN;
    String allowed = "Access-Control-Allow-Origin: " + ORIGIN;
    String post = "Access-Control-Request-Method: POST";
    String broadcast = " /network/transaction/broadcast";
    for (ReverseProxy proxy : documented) {
      assertThat(all(send(proxy.port(), "127.0.8.1", "OPTIONS" + broadcast, origin, post)))
          .startsWith("HTTP/1.1 204 ")
          .containsIgnoringCase(allowed);
      assertThat(
              all(
                  send(
                      proxy.port(),
                      "127.0.8.1",
                      "POST" + broadcast,
                      origin,
                      "Content-Type: application/octet-stream",
                      "Content-Length: 0")))
          .startsWith("HTTP/1.1 400 ")
          .containsIgnoringCase(allowed);
      try (Socket stream = send(proxy.port(), "127.0.8.1", "GET " + EVENTS, origin)) {
        assertThat(head(stream)).startsWith("HTTP/1.1 200 ").containsIgnoringCase(allowed);
      }
    }
    String token = "Authorization: Bearer " + sole.token();
    assertThat(
            all(
                send(
                    sole.admin().getPort(),
                    "127.0.0.1",
                    "OPTIONS /v1/admin/votes",
                    origin,
                    post,
                    token)))
        .doesNotContainIgnoringCase("Access-Control");
  }

  /** The node writes events as it starts, before any client can have reconnected. */
  @Test
  void anEventSourceThatHasSeenNoEventLosesNothingAcrossACrash() throws IOException {
    assumeTrue(!LIBRARY.isEmpty(), "TEST_EVENTSOURCE does not name the npm package eventsource");
    List<Path> outputs = new ArrayList<>(List.of(follow(nodePort)));
    for (ReverseProxy proxy : documented) {
      outputs.add(follow(proxy.port()));
    }
    outputs.forEach(
        output ->
            awaitLines(
                output, lines -> lines.stream().anyMatch(line -> line.startsWith("position "))));

    sole.node().kill();
    sole.stop();
    // Each client has lost its stream, and has then tried at least once in vain.
    outputs.forEach(
        output ->
            awaitLines(output, lines -> lines.stream().filter("retrying"::equals).count() >= 2));
    sole.start();

    JsonNode ends = sole.get("/v1/journal/state").body().path("streams");
    for (Path output : outputs) {
      List<String> expected = eventsAfter(Files.readAllLines(output), ends);
      assertThat(expected).isNotEmpty();
      assertThat(awaitLines(output, lines -> lines.containsAll(expected)))
          .filteredOn(line -> line.startsWith("event ") || line.startsWith("position "))
          .doesNotHaveDuplicates();
    }
  }

  /** Returns the lines for all events between a client's first position and these ends. */
  private static List<String> eventsAfter(List<String> lines, JsonNode ends) {
    String position =
        lines.stream().filter(line -> line.startsWith("position ")).findFirst().orElseThrow();
    Map<String, String> seen =
        Splitter.on(',').withKeyValueSeparator('=').split(position.substring("position ".length()));
    List<String> events = new ArrayList<>();
    for (JsonNode end : ends) {
      String stream = end.path("stream").asString();
      LongStream.rangeClosed(
              Bookmark.parse(seen.getOrDefault(stream, "0")).sequence() + 1,
              end.path("sequence").asLong())
          .forEach(sequence -> events.add("event " + stream + "=" + sequence));
    }
    return events;
  }

  private Path follow(int port) throws IOException {
    Path output = directory.resolve("events-" + port);
    Process process =
        new ProcessBuilder("node", "-e", PROGRAM, LIBRARY, "http://127.0.0.1:" + port + EVENTS)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    started.add(process::destroyForcibly);
    return output;
  }

  private static List<String> awaitLines(Path output, Predicate<List<String>> condition) {
    List<String> lines =
        await(output.toString())
            .atMost(SoleValidator.PATIENCE)
            .until(() -> Files.readAllLines(output), condition.or(all -> all.contains("gave up")));
    assertThat(lines).doesNotContain("gave up");
    return lines;
  }

  private static Socket send(int port, String from, String request, String... headers)
      throws IOException {
    Socket socket =
        new Socket(InetAddress.getByName("127.0.0.1"), port, InetAddress.getByName(from), 0);
    socket.setSoTimeout((int) SoleValidator.PATIENCE.toMillis());
    StringBuilder text =
        new StringBuilder(request + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\n");
    for (String header : headers) {
      text.append(header).append("\r\n");
    }
    socket.getOutputStream().write((text + "\r\n").getBytes(UTF_8));
    return socket;
  }

  /** Reads a response up to the end of its first event, or to its end. */
  private static String head(Socket socket) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int next = socket.getInputStream().read();
        next >= 0;
        next = socket.getInputStream().read()) {
      if (text.append((char) next).toString().endsWith("\n\n")) {
        break;
      }
    }
    return text.toString();
  }

  private static String all(Socket socket) throws IOException {
    try (socket) {
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
