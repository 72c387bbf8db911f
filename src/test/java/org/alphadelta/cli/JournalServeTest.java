package org.alphadelta.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class JournalServeTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final Thread command = Thread.ofPlatform().unstarted(this::run);

  @TempDir private Path home;
  private URI url;
  private final List<String> arguments = new ArrayList<>(List.of("journal", "serve", "-o", "json"));

  @BeforeEach
  void writeAJournal() throws IOException {
    JournalHome.of(home, Histories.records());
    arguments.add("--home=" + home);
  }

  @AfterEach
  void stop() throws InterruptedException {
    command.interrupt();
    command.join();
  }

  @Test
  void servesADamagedHomeToLocalNamesOnlyAndChangesNoFile() throws Exception {
    JournalHome.damage(home, 2_000);
    List<String> before = files();
    serve();

    assertThat(url.getHost()).isEqualTo("127.0.0.1");
    assertThat(get("/", "localhost:9")).contains(" 200 ", "text/html");
    assertThat(json("/v1/journal").path("problems")).isNotEmpty();
    assertThat(json("/v1/journal/events").findValuesAsString("reading"))
        .contains("known", "unreadable");
    assertThat(json("/v1/proposals?limit=1").path("code").asString()).isEqualTo("journal-only");
    JsonNode verified =
        await()
            .atMost(Duration.ofMinutes(1))
            .until(() -> json("/v1/journal/verification"), found -> found.hasNonNull("result"));
    assertThat(verified.at("/result/verdict").asString()).isEqualTo("wrong");
    for (String host : List.of("example.org", "localhost.example.org", "127.0.0.1.example.org")) {
      assertThat(get("/v1/journal", host)).contains(" 421 ", "wrong-host");
    }
    stop();
    assertThat(files()).isEqualTo(before);
  }

  @Test
  void readsTheFilesOfALockedHomeWhoseNodeDoesNotRespond() throws IOException {
    HomeLock lock = HomeLock.acquire(new HomeLayout(home));
    try (lock) {
      serve();

      assertThat(json("/v1/journal").path("events").asInt()).isEqualTo(Histories.records().size());
      assertThat(json("/v1/journal").path("problems")).hasSize(1);
    }
  }

  @Test
  void servesSeveralJournalsMergedAndEachByItself(@TempDir Path others) throws IOException {
    arguments.add(
        "--home="
            + JournalHome.of(
                others.resolve("two"), Histories.stream("governor", Histories.governor())));
    arguments.add("--file=" + others.resolve("lost"));
    serve();

    assertThat(json("/v1/journal?origin=two").path("events").asInt()).isEqualTo(14);
    assertThat(json("/v1/journal?origin=lost").path("status").asInt()).isEqualTo(400);
    assertThat(json("/console/sources").at("/problems/0").asString()).startsWith("lost: ");
    String votes = "/console/merged?type=vote-recorded&limit=4";
    JsonNode page = json(votes);
    assertThat(page.findValues("origins")).hasSize(4).allMatch(origins -> origins.size() == 2);
    assertThat(json(votes + "&cursor=" + page.path("next").asString()).path("events")).hasSize(2);
  }

  @Test
  void noJournalAnswersForTheOthers(@TempDir Path others) throws IOException {
    List<JournalRecord> harmless = Histories.decisions(1);
    Path damaged = JournalHome.of(others.resolve("damaged"), Histories.decisions(50));
    JournalHome.damage(damaged, 2_000);
    arguments.add(
        arguments.size() - 1, "--home=" + JournalHome.of(others.resolve("cheater"), harmless));
    arguments.add("--home=" + damaged);
    serve();

    assertThat(awaitDone("/v1/journal/explain/evidence?origin=cheater").path("sentences"))
        .isEmpty();
    assertThat(awaitDone("/v1/journal/explain/evidence").at("/sentences/0/origin").asString())
        .isEqualTo(home.getFileName().toString());
    JsonNode verified = awaitDone("/v1/journal/verification").path("result");
    assertThat(verified.path("verdict").asString()).isEqualTo("wrong");
    assertThat(verified.findValuesAsString("origin")).contains("damaged");
  }

  private JsonNode awaitDone(String target) {
    return await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> json(target), found -> found.path("state").asString().equals("done"));
  }

  @Test
  void adminRequestsDisplaceNothingFromTheMergedList(@TempDir Path other) throws IOException {
    List<JournalRecord> records = new ArrayList<>(Histories.decisions(1));
    records.addAll(Histories.audit(4_200));
    arguments.add("--home=" + JournalHome.of(other, records));
    serve();

    assertThat(json("/console/sources").at("/problems/0").asString()).contains(" audit events ");
    assertThat(json("/console/merged?order=oldest&limit=200").findValuesAsString("stream"))
        .hasSizeGreaterThan(Histories.records().size())
        .doesNotContain("audit");
    assertThat(json("/console/merged?stream=audit").at("/events/0/event/id").asString())
        .isEqualTo("audit 4200");
  }

  @Test
  void servesTheTimesOrderAndSeveritiesOfTheCommandLine(@TempDir Path others) throws IOException {
    arguments.add(
        "--home=" + JournalHome.of(others.resolve("two"), JournalViewsTest.createRecords()));
    serve();

    for (String route : List.of("/console/merged?", "/v1/journal/events?origin=two&")) {
      String query = route + "order=oldest&stream=node,audit";
      assertThat(json(query).path("events"))
          .extracting(event -> event.path("occurred_millis").longValue() / 1_000)
          .containsExactly(10L, 80L, 100L, 90L, 30L);
      assertThat(json(query + "&severity=critical").findValuesAsString("severity"))
          .containsExactly("critical", "info");
    }
  }

  private void run() {
    new Cli()
        .root(new PrintWriter(out, true), new PrintWriter(err, true))
        .execute(arguments.toArray(String[]::new));
  }

  private void serve() {
    command.start();
    await().atMost(Duration.ofMinutes(1)).until(() -> out.toString().endsWith("\n"));
    assertThat(out.toString()).as(err.toString()).contains("\"url\"");
    url = URI.create(Json.parse(out.toString()).path("url").asString());
  }

  private JsonNode json(String target) throws IOException {
    String response = get(target, url.getAuthority());
    return Json.parse(response.substring(response.indexOf("\r\n\r\n")));
  }

  private String get(String target, String host) throws IOException {
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      String request = "GET " + target + " HTTP/1.1\r\nConnection: close\r\nHost: " + host;
      socket.getOutputStream().write((request + "\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private List<String> files() throws IOException {
    try (Stream<Path> paths = Files.walk(home)) {
      return paths
          .map(path -> path + " " + path.toFile().length() + " " + path.toFile().lastModified())
          .sorted()
          .toList();
    }
  }
}
