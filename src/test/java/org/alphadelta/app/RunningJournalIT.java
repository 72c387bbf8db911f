package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.cli.Typed;
import org.alphadelta.node.api.EventClient;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that {@code adn journal} can query a running node and follow its events across a restart.
 */
@NotInMainnetBuild
class RunningJournalIT {
  @TempDir private Path directory;

  @Test
  void aRunningNodeAnswersEveryCommandAndIsFollowedOverARestart() throws Exception {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      Typed followed = new Typed();
      Thread tail =
          Thread.startVirtualThread(
              () -> Main.run(followed.shell(), "journal", "show", "-f", "--home", home(sole)));
      // The command starts with the ten newest events, so wait for its first poll before adding
      // more.
      awaitStarts(followed, 1);
      Typed watched = new Typed();
      Thread watch =
          Thread.startVirtualThread(
              () -> Main.run(watched.shell(), "watch", "-o", "json", "--home", home(sole)));
      await().atMost(SoleValidator.PATIENCE).until(() -> !watched.err().isEmpty());
      EventReader reader = new EventReader(sole);
      String proposal =
          sole.propose(sole.draft("terms", SoleValidator.FAR)).path("proposal_id").asString();
      sole.vote(proposal, "no");
      sole.until(
          "/v1/journal/streams/governor/events",
          a -> a.body().toString().contains("governor.tally-recorded"));

      answersEveryCommand(sole, proposal);
      replayGivesTheStatesOfTheLiveActors(sole);

      reader.catchUpAndLeave();
      sole.stop();
      sole.start();
      reader.connect();
      reader.catchUpAndLeave();
      recoveredItsStates(sole);
      awaitStarts(followed, 2);
      assertThat(followed.out()).contains("Stopped with exit code").contains("cast the vote no");
      sawEveryBlockAndTheVoteOnce(sole, watched);
      watch.interrupt();
      watch.join(SoleValidator.PATIENCE);
      assertThat(watch.isAlive()).isFalse();
      tail.interrupt();
      tail.join(SoleValidator.PATIENCE);
      assertThat(tail.isAlive()).isFalse();
      sole.stop();
      Path export = Files.writeString(directory.resolve("export"), run(sole, "export"));
      List<String> all = run(sole, "show").lines().toList();
      sawEachEventOnceAndInOrder(followed.out().lines().toList(), all);
      assertThat(Main.run(new Typed().shell(), "journal", "diff", export.toString(), home(sole)))
          .isZero();
    }
  }

  /**
   * Streams are written independently, so only the order within each is fixed. The stream {@code
   * node} goes on after the command has ended, with conditions and the last stop.
   */
  private static void sawEachEventOnceAndInOrder(List<String> followed, List<String> all) {
    Map<String, List<String>> seen = byStream(followed);
    Map<String, List<String>> stored = byStream(all);
    stored.put("node", stored.get("node").subList(0, seen.get("node").size()));
    assertThat(seen).isEqualTo(stored);
  }

  private static Map<String, List<String>> byStream(List<String> lines) {
    return lines.stream()
        .collect(
            Collectors.groupingBy(
                line -> line.split(" +", 3)[1], TreeMap::new, Collectors.toList()));
  }

  private static void sawEveryBlockAndTheVoteOnce(SoleValidator sole, Typed watched) {
    sole.until("/network/alpha/height/latest", answer -> answer.body().has("height"));
    long now = sole.get("/network/alpha/height/latest").body().path("height").asLong();
    List<Long> heights =
        await()
            .atMost(SoleValidator.PATIENCE)
            .until(() -> alphaHeights(watched), seen -> seen.contains(now + 1));
    assertThat(heights)
        .isEqualTo(LongStream.rangeClosed(heights.getFirst(), heights.getLast()).boxed().toList());
    await().atMost(SoleValidator.PATIENCE).until(() -> events(watched, "vote").count() > 0);
    assertThat(events(watched, "vote")).hasSize(1);
    // Before it proposes, a fast test has to drive the young chain on with transfers.
    assertThat(events(watched, "transaction").map(one -> one.at("/payload/type").asString()))
        .filteredOn(type -> !type.equals("transfer_public"))
        .containsExactly("submit_proposal", "cast_vote");
    await()
        .atMost(SoleValidator.PATIENCE)
        .until(() -> events(watched, "condition").count() > 0); // the proposal is open
  }

  private static List<Long> alphaHeights(Typed watched) {
    return events(watched, "head")
        .filter(head -> head.at("/chain/chain").asString().equals("alpha"))
        .map(head -> head.path("height").asLong())
        .toList();
  }

  private static Stream<JsonNode> events(Typed watched, String topic) {
    String out = watched.out();
    return out.substring(0, out.lastIndexOf('\n') + 1)
        .lines()
        .<JsonNode>map(Json::parse)
        .filter(event -> event.path("topic").asString().equals(topic));
  }

  private static void awaitStarts(Typed followed, int starts) {
    await()
        .atMost(SoleValidator.PATIENCE)
        .untilAsserted(
            () ->
                assertThat(followed.out().split("Started version", -1))
                    .as(followed.err())
                    .hasSize(starts + 1));
  }

  private static void recoveredItsStates(SoleValidator sole) throws Exception {
    sole.until(
        "/v1/journal/state",
        a ->
            a.body()
                .findValuesAsString("stream")
                .containsAll(List.of("genesis", "governor", "node")));
    replayGivesTheStatesOfTheLiveActors(sole);
  }

  private static void answersEveryCommand(SoleValidator sole, String proposal) {
    for (String words :
        List.of(
            "streams",
            "show",
            "show --proposal " + proposal,
            "show node 1",
            "explain proposal " + proposal,
            "explain join",
            "export",
            "checkpoint",
            "verify")) {
      assertThat(run(sole, words.split(" "))).as(words).isNotBlank();
    }
  }

  private static void replayGivesTheStatesOfTheLiveActors(SoleValidator sole) throws Exception {
    List<String> compared = new ArrayList<>();
    for (JsonNode live : sole.get("/v1/journal/state").body().path("streams")) {
      String stream = live.path("stream").asString();
      String event = stream + " " + live.path("sequence").asString();
      String replayed = run(sole, "replay", "--to", event, "--stream", stream, "-o", "json");
      assertThat(replayed).as(event).contains(live.path("state_hash").asString());
      compared.add(stream);
    }
    assertThat(compared).contains("genesis", "governor", "node");
  }

  /** A client of the event stream that reconnects with the last event id it has seen. */
  private static final class EventReader {
    private static final List<String> SAME =
        List.of("sequence", "manifest", "payload", "link", "correlation", "cause", "sentence");

    private final SoleValidator sole;
    private final List<String> seen = new ArrayList<>();
    private EventClient client;
    private String last = "0";

    private EventReader(SoleValidator sole) throws Exception {
      this.sole = sole;
      connect();
    }

    private void connect() throws Exception {
      client = new EventClient(URI.create(sole.node().rest() + "/").getPort(), last);
    }

    /**
     * Reads the pending events and disconnects. Each record must arrive once and match the output
     * of {@code adn journal}.
     */
    private void catchUpAndLeave() throws Exception {
      JsonMapper json = new JsonMapper();
      List<String> expected = new ArrayList<>();
      for (String line : run(sole, "show", "-o", "json").lines().toList()) {
        expected.add(told(json.readTree(line)));
      }
      while (!seen.containsAll(expected)) {
        client.next("event: ");
        last = client.next("id: ");
        seen.add(told(json.readTree(client.next("data: "))));
      }
      client.close();
      assertThat(seen).doesNotHaveDuplicates();
    }

    private static String told(JsonNode record) {
      StringBuilder text = new StringBuilder(record.path("stream").asString());
      SAME.forEach(field -> text.append(" ").append(record.path(field).asString()));
      return text.toString();
    }
  }

  private static String home(SoleValidator sole) {
    return sole.home().toString();
  }

  private static String run(SoleValidator sole, String... words) {
    List<String> all = new ArrayList<>(List.of("journal"));
    all.addAll(List.of(words));
    all.addAll(List.of("--home", home(sole)));
    Typed typed = new Typed();
    int exitCode = Main.run(typed.shell(), all.toArray(String[]::new));
    assertThat(exitCode).as(all + typed.err()).isZero();
    return typed.out();
  }
}
