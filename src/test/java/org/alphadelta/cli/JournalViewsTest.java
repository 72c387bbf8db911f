package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the views of a journal whose events were recorded late, and whose clock was set back.
 */
class JournalViewsTest {
  @TempDir private Path directory;
  private Path home;

  /** Each event has its own second. The clock goes back after the audit's event. */
  static List<JournalRecord> createRecords() {
    List<JournalRecord> records = new ArrayList<>();
    append(
        records,
        75,
        new NodeEvent.ConditionStarted(
            "chain-stalled", "alpha g0", 10_000, "why", List.of(), Optional.empty(), 0));
    append(
        records,
        80,
        new NodeEvent.ConditionEnded("chain-stalled", "alpha g0", Optional.of(67_000L)));
    records.addAll(Histories.audit(1));
    append(
        records,
        110,
        new NodeEvent.ConditionStarted(
            "disk-low", "the home", 90_000, "why", List.of(), Optional.empty(), 0));
    append(records, 30, new NodeEvent.NodeStopped(0, "told to stop"));
    return records;
  }

  private static void append(List<JournalRecord> records, long second, NodeEvent event) {
    HashChain end =
        records.reversed().stream()
            .filter(record -> record.stream().equals("node"))
            .findFirst()
            .map(last -> new HashChain("node", last.sequence(), last.link()))
            .orElse(HashChain.start("node"));
    records.add(end.buildNextRecord(event, Histories.CODECS, 1_000 * second).record());
  }

  @BeforeEach
  void writeAJournal() throws IOException {
    home = JournalHome.of(directory.resolve("one"), createRecords());
  }

  @ParameterizedTest
  @CsvSource({"node 1, 10", "node 3, 90", "node 4, 30"})
  void everyViewGivesAnEventTheSameTime(String id, long second) {
    String time = Timeline.formatTime(1_000 * second);
    String show = "show --since " + time + " --until " + time;

    assertThat(run(show)).hasLineCount(1).startsWith(time + "  " + id);
    assertThat(query(show, "occurred")).containsExactly(time);
    assertThat(run("show " + id)).contains("\n" + time);
    assertThat(Json.parse(run("show -o json " + id)).path("occurred").asString()).isEqualTo(time);
    assertThat(run("explain").lines().filter(line -> line.contains("[" + id)))
        .singleElement()
        .asString()
        .contains(time.substring(time.indexOf('T') + 1));
  }

  @Test
  void showAndExplainPutAnotherNodesPauseBesideAStall() throws IOException {
    List<JournalRecord> frozen = new ArrayList<>();
    append(
        frozen,
        1,
        new NodeEvent.SignStateCreated(
            Histories.PAIR.chain(ChainKind.ALPHA), new ValidatorId(Actors.v(2))));
    append(
        frozen,
        11,
        new NodeEvent.ConditionStarted(
            "node-paused", "node", 11_000, "why", List.of(), Optional.empty(), 0));
    append(frozen, 76, new NodeEvent.ConditionEnded("node-paused", "node", Optional.of(65_000L)));
    String other = " --home " + JournalHome.of(directory.resolve("two"), frozen);
    String stall = "show --until @10";

    assertThat(query(stall, "meanwhile").getFirst()).contains("No recorded observation");
    assertThat(run(stall + other)).contains("node-paused on two").doesNotContain("No recorded");
    assertThat(
            Json.parse(run("explain -o json" + other))
                .at("/incidents/0/observations")
                .findValuesAsString("label"))
        .contains("chain-stalled", "node-paused");
  }

  @Test
  void streamsAndReplayUseThatTimeToo() {
    assertThat(run("streams"))
        .contains(Timeline.formatTime(10_000) + " to " + Timeline.formatTime(90_000));
    assertThat(run("replay --to @10")).startsWith("node 1,");
  }

  @Test
  void aRecoveryIsInformationButStaysWithItsTrouble() {
    assertThat(query("show --severity critical", "severity")).containsExactly("critical", "info");
  }

  @Test
  void onlyTheFlatOutputHasNumbers() {
    String show = "show -o json --type condition-ended";

    assertThat(run(show))
        .contains(
            "\"sequence\":2",
            "lasted_millis\":67000",
            "time_millis\":80000",
            "occurred_millis\":80000");
  }

  @ParameterizedTest
  @ValueSource(strings = {"show", "show -n 9", "show -f --from 1 --limit 6"})
  void aMergeKeepsEachJournalsOwnOrder(String show) throws IOException {
    Path other =
        JournalHome.of(
            directory.resolve("two"),
            List.of(
                Histories.linked("ratifier", Histories.ratifier(), 50_000).getFirst().record()));

    assertThat(
            query(
                show + " --stream node --stream audit --stream ratifier --home " + other,
                "occurred_millis"))
        .containsExactly("10000", "50000", "80000", "100000", "90000", "30000");
  }

  @Test
  void eventsBehindOneFromTheFutureKeepTheirOrderAndDisplaceNoOthers() throws IOException {
    List<JournalRecord> records = new ArrayList<>();
    for (long second : List.of(1L << 35, 1L, 2L)) {
      append(records, second, new NodeEvent.NodeStopped(0, "told to stop"));
    }
    Path other = JournalHome.of(directory.resolve("two"), records);

    assertThat(query("show -n 1 --home " + other, "occurred_millis"))
        .containsExactly("30000", "2000");
  }

  private List<String> query(String words, String field) {
    return run(words + " -o json")
        .lines()
        .map(line -> Json.parse(line).path(field).asString())
        .toList();
  }

  private String run(String words) {
    return new Cli()
        .run((Object[]) ("journal " + words + " --home " + home).split(" "))
        .exitsWith(0)
        .out();
  }
}
