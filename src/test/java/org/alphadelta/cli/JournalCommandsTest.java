package org.alphadelta.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.node.api.json.ValidatorApi;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the journal commands on an intact journal, a damaged journal and an export. */
@Tag("campaign")
class JournalCommandsTest {
  private static final int OK = 0;
  private static final int NO = 3;
  private static final JsonMapper JSON = new JsonMapper();

  @TempDir private static Path directory;

  /** No test changes this home. */
  private static Path home;

  @BeforeAll
  static void writeAJournal() throws IOException {
    home = JournalHome.of(directory.resolve("node1"), Histories.records());
  }

  private Cli.Outcome journal(int exitCode, Object... arguments) {
    return new Cli()
        .run(Stream.concat(Stream.of("journal"), Stream.of(arguments)).toArray())
        .exitsWith(exitCode);
  }

  @Test
  void exportIsDeterministicAndComplete() throws IOException {
    String first = journal(OK, "export", "--home", home).out();
    assertThat(journal(OK, "export", "--home", home).out()).isEqualTo(first);
    Path file = Files.writeString(directory.resolve("node1.jsonl"), first);
    assertThat(journal(OK, "export", "--file", file).out()).isEqualTo(first);
    assertThat(first.lines()).hasSize(Histories.records().size());
    assertThat(first)
        .startsWith("{\"link\":\"")
        .contains(",\"sequence\":\"7\",\"stream\":\"governor\",\"time_millis\":\"1006\"}\n");
    assertThat(journal(OK, "diff", file, home).out()).endsWith("contradictions: 0\n");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void readsAnExportThatWindowsHasSaved(Charset charset) throws IOException {
    String export = journal(OK, "export", "--home", home).out();
    Path file = directory.resolve(charset + ".jsonl");
    Files.writeString(file, "\uFEFF" + export.replace("\n", "\r\n"), charset);

    assertThat(journal(OK, "export", "--file", file).out()).isEqualTo(export);
  }

  @Test
  void adminRequestsAreAmongTheNewestEventsOnlyIfAskedFor() throws IOException {
    List<JournalRecord> records = new ArrayList<>(Histories.decisions(2));
    records.addAll(Histories.audit(5));
    Path busy = JournalHome.of(directory.resolve("busy"), records);

    assertThat(journal(OK, "show", "-n", 2, "--home", busy).out())
        .contains("ratifier 1", "ratifier 2")
        .hasLineCount(2);
    assertThat(journal(OK, "show", "audit", "-n", 1, "--home", busy).out()).contains("audit 5");
    assertThat(journal(OK, "show", "--home", busy).out()).hasLineCount(7);
  }

  @Test
  void reportsTheOffsetOfADamagedExportLine() throws IOException {
    String export = journal(OK, "export", "--home", home).out();
    int second = export.indexOf('\n') + 1;
    Path file = directory.resolve("changed.jsonl");
    Files.writeString(file, export.substring(0, second) + "x" + export.substring(second));
    assertThat(journal(NO, "streams", "--file", file).err())
        .contains("damaged changed.jsonl at byte " + second);
  }

  @Test
  void eventsComeInTheOrderInWhichTheyWereWritten() {
    List<String> lines = journal(OK, "show", "--home", home).out().lines().toList();
    assertThat(lines).hasSize(Histories.records().size()).isSorted();
    assertThat(lines.get(0)).startsWith("1970-01-01T00:00:01.000Z");
    assertThat(journal(OK, "show", "governor", "--home", home).out())
        .contains("governor 2", "yes by governor axtest1");
  }

  @ParameterizedTest
  @CsvSource({
    "14, --stream governor",
    "5, --type governor.vote-recorded.1 --type proposal-approved --from 3",
    "13, --proposal PROPOSAL --stream governor",
    "2, --since 1970-01-01T00:00:01.012Z --until 1970-01-01T01:00:01.013+01:00",
    "0, --since 1970-01-02T00:00Z",
    "3, --limit 3",
    "3, --severity warning",
    "2, --severity critical",
    "2, --type vote-recorded -n 2",
  })
  void eventsAreFiltered(int count, String options) {
    String words = "show --home HOME " + options.replace("PROPOSAL", Histories.PROPOSAL.hex());
    Object[] arguments = words.replace("HOME", home.toString()).split(" ");
    assertThat(journal(OK, arguments).out().lines()).hasSize(count);
  }

  @ParameterizedTest
  @CsvSource({
    "2, show --type vote-recoded, vote-recorded",
    "2, show --since 25:12, --since",
    "3, show --stream nothing, 'evidence-alpha, genesis'",
    "3, show governor 99, governor 99",
    "2, show governor node, event id",
    "2, show governor 2 -f, without filters",
    "2, show governor 2 --file other.jsonl, one journal",
    "2, explain height 7 --file other.jsonl, adn journal explain height 7 --",
    "3, explain upgrade ID, upgrade 0000",
    "2, explain height, height",
    "2, explain weather, weather",
    "2, forecast, forecast",
  })
  void errorsNameTheOffendingArgument(int exitCode, String words, String said) {
    String[] arguments = (words.replace("ID", "00".repeat(32)) + " --home " + home).split(" ");
    Cli.Outcome outcome = journal(exitCode, (Object[]) arguments);
    assertThat(outcome.err()).contains(said);
    assertThat(outcome.errLines()).hasSize(1);
  }

  @Test
  void grepFindsTextsOfSentences() {
    assertThat(journal(OK, "show", "--grep", "Became Approved", "--home", home).out())
        .contains("governor 14");
    Cli.Outcome none = journal(NO, "show", "--grep", "nowhere", "--home", home);
    assertThat(none.out()).isEmpty();
    assertThat(none.errLines()).hasSize(1);
    assertThat(journal(OK, "show", "--type", "started", "--home", home).errLines()).hasSize(1);
  }

  @Test
  void mergesTheReadableSourcesAndNamesTheOthers() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("other.jsonl"), journal(OK, "export", "--home", home).out());
    String both = "show governor -o json --home " + home + " --file " + file;
    List<String> lines = typed(OK, both).out().lines().toList();
    assertThat(lines).hasSize(17).filteredOn(line -> line.contains("\"node1,other\"")).hasSize(11);
    assertThat(typed(OK, both + " -n 3").out().lines()).isEqualTo(lines.subList(14, 17));
    assertThat(typed(OK, both + " -f --limit 10").out().lines()).isEqualTo(lines.subList(7, 17));
    try (StubServer node = new StubServer().otherwise(503, "")) {
      node.on("GET /v1/journal/streams", 200, "{\"streams\":[\"governor\"]}");
      Cli.Outcome partial = typed(5, both + " --node " + node.url());
      assertThat(partial.out().lines()).isEqualTo(lines);
      assertThat(partial.errLines()).singleElement().asString().contains(":" + node.port());
    }
    assertThat(
            new Cli()
                .with("ADN_HOME", home.toString())
                .run("journal", "show", "--file", file)
                .out()
                .lines())
        .hasSameSizeAs(Histories.records());
  }

  @Test
  void takesNamesFromANode() throws IOException {
    Address voter = new Address(NetworkId.TESTNET, Actors.v(3));
    try (StubServer node = new StubServer()) {
      node.on("GET /v1/journal/streams", 200, "{\"streams\":[]}");
      node.on(
          "GET /v1/validators/names",
          new ValidatorApi.NamesJson(
              List.of(new ValidatorApi.NameJson(voter, new DisplayName("carol"), false))));
      String words = "show --grep carol --home " + home + " --node " + node.url();
      assertThat(typed(OK, words).out()).contains("carol (");
      assertThat(typed(OK, words + " -o json").json().path("event_voter_name").asString())
          .isEqualTo("carol");
    }
  }

  @Test
  void showPrintsFlatLines() throws IOException {
    List<String> lines =
        journal(OK, "show", "-f", "--from", 1, "--limit", 20, "--home", home, "-o", "json")
            .out()
            .lines()
            .toList();
    assertThat(lines).hasSize(Histories.records().size());
    for (String line : lines) {
      JsonNode event = JSON.readTree(line);
      assertThat(event.path("time").asString()).endsWith("Z");
      assertThat(event).noneMatch(JsonNode::isContainer);
    }
  }

  @Test
  void oneEventIsShownWithAllThatItHolds() throws IOException {
    assertThat(journal(OK, "show", "governor", "2", "--home", home).out())
        .contains("governor.vote-recorded.1", "belongs to proposal " + Histories.PROPOSAL)
        .contains("\"ballot\" : \"yes\"");
    JsonNode json =
        JSON.readTree(journal(OK, "show", "governor 2", "--home", home, "-o", "json").out());
    assertThat(json.path("sequence").asString()).isEqualTo("2");
  }

  @Test
  void statisticsCountEventsByType() {
    assertThat(journal(OK, "streams", "--home", home).out())
        .contains("governor: 14 events", "        6 governor.vote-recorded.1")
        .contains("1970-01-01T00:00:01.000Z to 1970-01-01T00:00:01.013Z");
  }

  @Test
  void namesTheDamagedByteAndTheLostEvent() throws IOException {
    List<JournalRecord> records = Histories.records();
    Path home = JournalHome.of(directory.resolve("damaged"), records);
    Path log = JournalHome.damage(home, 4_000);
    assertThat(journal(NO, "verify", "--home", home).out())
        .contains("at byte 4000", "found sequence number 3, expected 2");
    Cli.Outcome shown = journal(NO, "show", "--home", home);
    assertThat(shown.err()).contains("damaged " + log.getFileName() + " at byte ");
    assertThat(shown.out()).contains("governor 2 cannot be read");
    assertThat(shown.out().lines()).hasSizeBetween(records.size() - 2, records.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"-n 3", "-n 0", "-n 100"})
  void lastShowsTheNewest(String count) {
    List<String> all = journal(OK, "show", "--home", home).out().lines().toList();
    int wanted = Math.min(all.size(), Integer.parseInt(count.substring(3)));
    assertThat(journal(OK, "show", "-n", count.substring(3), "--home", home).out().lines())
        .containsExactlyElementsOf(all.subList(all.size() - wanted, all.size()));
  }

  @Test
  void acceptsIdsInTheirPrintedForm() throws IOException {
    for (String words : List.of("explain proposal ", "explain upgrade ", "show --proposal ")) {
      assertThat(typed(OK, words + Histories.PROPOSAL.brief() + " --home " + home).out())
          .isEqualTo(typed(OK, words + Histories.PROPOSAL + " --home " + home).out());
    }
    assertThat(typed(OK, "replay --to governor:7 --home " + home).out())
        .contains("governor 7, state");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "show --file",
        "streams --file",
        "explain proposal --file",
        "export --file",
        "diff HOME"
      })
  void everyCommandReportsMissingAndAlteredRecords(String words) throws IOException {
    String export =
        journal(OK, "export", "--home", home)
            .out()
            .replaceAll(".*\"sequence\":\"4\",\"stream\":\"governor\".*\n", "")
            .replace("\"1006\"", "\"1007\"");
    Path file = Files.writeString(directory.resolve("edited.jsonl"), export);
    assertThat(typed(NO, words.replace("HOME", home.toString()) + " " + file).err())
        .contains("governor 4 ", "governor 7 has a broken hash link");
  }

  @Test
  void replayToATimeEndsThereThoughTheClockWasSetBack() throws IOException {
    List<JournalRecord> records = new ArrayList<>();
    HashChain at = HashChain.start("governor");
    for (long time : List.of(1_000L, 3_000L, 1_500L)) {
      HashLinked<?> next =
          at.buildNextRecord(Histories.governor().get(records.size()), Histories.CODECS, time);
      records.add(next.record());
      at = at.withRecord(next);
    }
    Path other = JournalHome.of(directory.resolve("node2"), records);
    assertThat(typed(OK, "replay --to 1970-01-01T00:00:02Z --home " + other).out())
        .startsWith("governor 1, state");
  }

  private Cli.Outcome typed(int exitCode, String words) {
    return journal(exitCode, (Object[]) words.split(" "));
  }

  @Test
  void readsADumpThatWasRepackedWithoutCompression() throws IOException {
    Path dump = directory.resolve("stored.zip");
    try (FileSystem zip =
        FileSystems.newFileSystem(dump, Map.of("create", true, "noCompression", true))) {
      Files.writeString(
          Files.createDirectory(zip.getPath("journal")).resolve("events.jsonl"),
          journal(OK, "export", "--home", home).out());
    }
    Cli.Outcome shown = journal(OK, "show", "--file", dump);
    assertThat(shown.out().lines()).hasSameSizeAs(Histories.records());
    assertThat(shown.errLines()).singleElement().asString().contains("not signed");
  }
}
