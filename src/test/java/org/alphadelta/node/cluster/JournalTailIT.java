package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.JournalUnavailable;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.node.api.FakeNode;
import org.alphadelta.node.api.events.EventRoutes;
import org.alphadelta.node.api.http.Answer;
import org.alphadelta.node.api.http.Call;
import org.alphadelta.node.api.http.HttpOperation;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.root.JournaledActors;
import org.alphadelta.storage.disk.AtomicFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the machines of a cluster show of the journal, with a real database and without nodes. */
class JournalTailIT extends OnPostgres {
  private static final Pattern EVENT = Pattern.compile("event: (.*)\nid: .*\ndata: (.*)\n");
  private static final List<JournalRecord> DECISIONS = Histories.decisions(3);

  @TempDir private Path directory;
  private final FakeNode node = new FakeNode();

  /** The id of a client of the event stream. */
  private String lastId = "0";

  @BeforeEach
  void empty() throws SQLException {
    server().recreateSchema();
    machine().fill();
  }

  private Machine machine() {
    return new Machine(directory, "m1", server().port());
  }

  private JournalTail tail() {
    return new JournalTail(
        machine().database(), Machine.VALIDATOR, Histories.CODECS, JournaledActors.initialStates());
  }

  private void write(List<JournalRecord> records) throws SQLException {
    try (HeldSeat seat = machine().take()) {
      SharedJournal.copyIntoDatabase(RecordSource.of(records), seat);
    }
  }

  /** Returns the client's next events from a machine: ids for records, and types for the others. */
  private List<String> read(JournalTail tail) {
    node.shown = tail;
    HttpOperation route = new EventRoutes(node, Histories.CODECS).endpoints().getFirst();
    List<String> events = new ArrayList<>();
    for (int batch = 0; batch < 3; batch++) {
      Answer answer =
          route
              .handler()
              .handle(
                  new Call(
                      "GET",
                      List.of(),
                      Map.of(),
                      Map.of("topics", "journal,upgrade"),
                      "",
                      Bytes.EMPTY,
                      Optional.of(lastId),
                      false));
      EVENT
          .matcher(answer.body().utf8())
          .results()
          .forEach(
              event -> {
                JsonNode data = Json.parse(event.group(2));
                events.add(
                    data.has("stream")
                        ? data.path("stream").asText() + " " + data.path("sequence").asText()
                        : event.group(1));
              });
      lastId = answer.sequel().orElseThrow().lastEventId();
    }
    return events;
  }

  /** A dump names a file after each machine, and the public port lists the streams. */
  @Test
  void aStreamWhoseNameIsNoNameIsNotListed() throws SQLException {
    sql(
        "INSERT INTO adn.machine_journal SELECT unnest(ARRAY['node@m9', 'node@/../../x', 'Call this number@m1']), 1, 1, 'x'");

    try (HeldSeat seat = machine().take()) {
      assertThat(new SharedJournal(seat).allStreams()).containsExactly("node@m9");
    }
  }

  /** An outbox is rewritten without its finished records, so it is often empty afterwards. */
  @Test
  void aFileThatWasEmptiedIsNotTakenForForged() throws SQLException {
    Machine next = new Machine(directory, "m2", server().port());
    try (HeldSeat seat = machine().take();
        JournalTail tail = tail()) {
      var outbox =
          new AtomicFile(machine().shares(seat).disk(), machine().home().outbox(Machine.CHAIN));
      outbox.replace(Bytes.utf8("finished records"));
      outbox.replace(Bytes.EMPTY);

      tail.poll();

      assertThat(tail.describeForgery()).isEmpty();
    }
    try (HeldSeat seat = next.take()) {
      next.shares(seat);
    }
    assertThat(next.home().outbox(Machine.CHAIN)).isEmptyFile();
  }

  @Test
  void aClientMayChangeMachinesAndGetsAGapOnlyForAnotherHistory() throws SQLException {
    try (JournalTail one = tail();
        JournalTail lagging = tail()) {
      write(DECISIONS.subList(0, 1));
      lagging.poll();
      server().saveDump();
      write(DECISIONS.subList(1, 2));
      one.poll();
      assertThat(read(one)).containsExactly("ratifier 1", "ratifier 2");
      assertThat(read(lagging)).isEmpty();

      sql("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = 'adn'");
      one.poll();
      assertThat(read(one)).as("an outage is no gap").isEmpty();
      assertThat(one.whyUnreadable()).isEmpty();
      assertThatThrownBy(one.readStreams().toCompletableFuture()::join)
          .hasCauseInstanceOf(JournalUnavailable.class);

      server().restoreDump();
      write(List.of(Records.with(DECISIONS.get(1), "timeMillis", 5L).withComputedLink()));
      one.poll();
      assertThat(read(one)).containsExactly("gap", "ratifier 1", "ratifier 2");
    }
  }

  @Test
  void aClientThatCameBeforeTheDatabaseGetsNoOldEvents() throws SQLException {
    write(DECISIONS);
    try (JournalTail tail = tail()) {
      lastId = "";
      assertThat(read(tail)).containsExactly("position");
      tail.poll();
      assertThat(read(tail)).containsExactly("gap");
    }
  }

  @Test
  void showsEachMachinesOwnStreamsAlsoAfterItsHomeWasReplaced() throws IOException {
    List<JournalRecord> genesis = Histories.stream("genesis", Histories.genesis());
    try (JournalTail tail = tail()) {
      tail.poll();
      copy(tail, "m1.part", genesis.subList(0, 1), 1);
      assertThat(read(tail)).containsExactly("genesis@m1.part 1");
      copy(tail, "m1", genesis.subList(0, 1), 1);
      copy(tail, "m1", genesis, 2);
      copy(tail, "m1", DECISIONS, 1);
      assertThat(read(tail)).hasSameSizeAs(genesis).allMatch(id -> id.startsWith("genesis@m1 "));

      List<JournalRecord> other =
          List.of(Records.with(genesis.getFirst(), "timeMillis", 5L).withComputedLink());
      copy(tail, "m1", other, JournalCopier.POLLS_BEFORE_REPLACING - 1);
      assertThat(read(tail)).isEmpty();
      copy(tail, "m1", other, JournalCopier.POLLS_BEFORE_REPLACING);
      assertThat(read(tail)).containsExactly("gap", "genesis@m1 1");

      sql("UPDATE adn.machine_journal SET record = 'damaged'");
      tail.poll();
      assertThat(tail.whyUnreadable()).isEmpty();
    }
  }

  private void copy(JournalTail tail, String machine, List<JournalRecord> records, int polls)
      throws IOException {
    Path journal = Files.createTempDirectory(directory, machine).resolve("journal");
    Forgery.write(journal, records);
    JournalCopier copier = new JournalCopier(tail, machine);
    copier.useFilesAsSource(journal);
    for (int i = 0; i < polls; i++) {
      copier.copyNewRecords();
    }
  }

  @Test
  void aMachineThatCannotReplayTheJournalGivesUpTheSeat() throws SQLException {
    try (JournalTail tail = tail()) {
      sql("REVOKE SELECT ON adn.event_journal FROM adn");
      tail.poll();
      assertThat(tail.whyUnreadable()).isPresent();
      sql("GRANT SELECT ON adn.event_journal TO adn");
      tail.poll();
      assertThat(tail.whyUnreadable()).isEmpty();

      write(Histories.withUnknown(DECISIONS, "ratifier.veto.1"));
      try (HeldSeat seat = machine().take()) {
        assertThatThrownBy(() -> tail.replayOrReleaseSeat(seat)).isInstanceOf(SeatLost.class);
      }
      assertThat(sql("SELECT holder FROM adn.seat")).isEmpty();
      tail.poll();
      assertThat(tail.whyUnreadable().orElseThrow()).contains("ratifier 4", "ratifier.veto.1");
      assertThat(read(tail)).endsWith("ratifier 4");
    }
  }

  private static String sql(String statement) {
    return server().runPsql("adn", "-c", statement);
  }
}
