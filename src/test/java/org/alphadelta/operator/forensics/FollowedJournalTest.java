package org.alphadelta.operator.forensics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.cli.StubServer;
import org.alphadelta.cli.Typed;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.api.json.JournalApi.RecordsJson;
import org.alphadelta.node.api.json.JournalApi.StreamsJson;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code adn journal show -f} while the node starts, restarts and is temporarily down. */
@Tag("slow")
class FollowedJournalTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String STREAMS = "GET /v1/admin/journal/streams";

  @TempDir private Path directory;

  /** Starts a fake node in this home that serves the given records of the ratifier stream. */
  private StubServer node(HomeLayout home, List<JournalRecord> ratifier) throws IOException {
    return node(home, "ratifier", ratifier);
  }

  private StubServer node(HomeLayout home, String stream, List<JournalRecord> records)
      throws IOException {
    StubServer node =
        new StubServer().otherwise(200, Json.write(new RecordsJson(stream, 1, List.of())).utf8());
    node.on(STREAMS, StreamsJson.of(List.of(stream)));
    for (JournalRecord record : records) {
      RecordsJson page =
          new RecordsJson(stream, record.sequence() + 1, List.of(record.canonical()));
      node.on(STREAMS + "/" + stream + "/records?from=" + record.sequence() + "&limit=500", page);
    }
    AdminFile.write(
        home.adminFile(), node.port(), "token", URI.create(node.url()), Optional.empty());
    return node;
  }

  @Test
  void followsASourceThatAnswersOnlyLater() throws Exception {
    List<JournalRecord> ratifier = Histories.decisions(3);
    Path stopped = JournalHome.of(directory.resolve("one"), ratifier.subList(0, 1));
    HomeLayout late = new HomeLayout(JournalHome.of(directory.resolve("two"), List.of()));
    Files.createDirectories(late.adminFile().getParent());
    Typed cli = new Typed();
    String[] follow = {
      "journal", "show", "-fn1", "--limit=4", "--home=" + stopped, "--home=" + late.root()
    };
    try (HomeLock lock = HomeLock.acquire(late)) {
      Thread tail =
          Thread.startVirtualThread(
              () -> new Cli().root(cli.shell().out(), cli.shell().err()).execute(follow));
      await().atMost(PATIENCE).until(() -> cli.out().lines().count() == 1);
      try (StubServer node = node(late, ratifier)) {
        assertThat(tail.join(PATIENCE)).isTrue();
      }
    }
    assertThat(cli.err()).contains("two: ");
    assertThat(cli.out()).containsPattern("two +ratifier 3");
  }

  @Test
  void printsNoEventAgainAfterAHandover() throws Exception {
    List<JournalRecord> ratifier = Histories.decisions(3);
    HomeLayout home =
        new HomeLayout(JournalHome.of(directory.resolve("node1"), ratifier.subList(0, 2)));
    Files.createDirectories(home.adminFile().getParent());
    Typed cli = new Typed();
    String[] follow = {"journal", "show", "-f", "--limit=3", "--home", home.root().toString()};
    Thread tail =
        Thread.startVirtualThread(
            () -> new Cli().root(cli.shell().out(), cli.shell().err()).execute(follow));
    await().atMost(PATIENCE).until(() -> cli.out().lines().count() == 2);
    try (HomeLock lock = HomeLock.acquire(home);
        StubServer mainnet =
            node(home, "earlier.ratifier", Json.mapList(ratifier, JournalRecord::asEarlier))) {
      assertThat(tail.join(PATIENCE)).isTrue();
    }
    assertThat(cli.out().lines().toList().getLast()).contains("earlier.ratifier 3");
  }

  @Test
  void keepsFollowingAcrossANodeRestart() throws Exception {
    List<JournalRecord> ratifier = Histories.decisions(3);
    HomeLayout home =
        new HomeLayout(JournalHome.of(directory.resolve("node1"), ratifier.subList(0, 1)));
    Files.createDirectories(home.adminFile().getParent());
    Typed cli = new Typed();
    String[] follow = {"journal", "show", "-f", "--home", home.root().toString()};
    Thread tail =
        Thread.startVirtualThread(
            () -> new Cli().root(cli.shell().out(), cli.shell().err()).execute(follow));
    await().atMost(PATIENCE).until(() -> cli.out().lines().count() == 1);
    try (HomeLock lock = ((HomeLock.Taken) HomeLock.tryAcquire(home)).lock()) {
      try (StubServer first = node(home, ratifier.subList(0, 2))) {
        await().atMost(PATIENCE).until(() -> cli.out().lines().count() == 2);
        Files.delete(home.adminFile());
        await().atMost(PATIENCE).until(() -> cli.err().contains("incomplete: "));
      }
      try (StubServer second = node(home, ratifier)) {
        await().atMost(PATIENCE).until(() -> cli.out().lines().count() == 3);
      }
      await().atMost(PATIENCE).until(() -> cli.err().lines().count() >= 2);
      try (StubServer restored = node(home, ratifier.subList(0, 1))) {
        await().atMost(PATIENCE).until(() -> cli.out().lines().count() == 4);
        assertThat(cli.err()).containsOnlyOnce("gap: ");
      }
    }
    tail.interrupt();
    tail.join(PATIENCE);
    assertThat(tail.isAlive()).isFalse();
    assertThat(cli.out().lines())
        .extracting(line -> line.substring(26, 36))
        .containsExactly("ratifier 1", "ratifier 2", "ratifier 3", "ratifier 1");
  }
}
