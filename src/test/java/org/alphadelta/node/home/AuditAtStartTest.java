package org.alphadelta.node.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.TestFiles;
import org.alphadelta.cli.JournalHome;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicText;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.AkkaKey;
import org.alphadelta.journal.inspect.read.JournalFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.signing.JournalAnchorFile;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A start checks the end of the audit, and all of every other stream. */
class AuditAtStartTest {
  private static final int NUMBER = AkkaKey.FIRST_STREAM + 1;

  @TempDir private Path directory;
  private final List<JournalRecord> audit = Histories.audit(41);
  private HomeLayout home;

  /** The decisions, the audit's records 1 to 20, and its records 21 to 40. */
  private List<Path> tables;

  @BeforeEach
  void writeThreeTablesAndALog() throws IOException {
    home = new HomeLayout(JournalHome.of(directory, Histories.decisions(3)));
    // Each opening turns the last log into a table.
    put(audit.subList(0, 20));
    put(audit.subList(20, 40));
    try (DB db = LevelEngine.NATIVE.open(home.journal())) {
      db.put(AkkaKey.encodeNameKey(NUMBER), Bytes.utf8("audit").toArray());
      db.put(AkkaKey.encodeRecordKey(NUMBER, 0), Longs.toByteArray(41));
      db.put(AkkaKey.encodeRecordKey(NUMBER, 41), AkkaEnvelope.encode(audit.getLast()));
    }
    try (Stream<Path> files = Files.list(home.journal())) {
      tables = files.filter(file -> file.toString().endsWith(".sst")).sorted().toList();
    }
    assertThat(tables).hasSize(3);
    anchor(41, audit.getLast().link());
  }

  private void put(List<JournalRecord> records) throws IOException {
    try (DB db = LevelEngine.NATIVE.open(home.journal())) {
      records.forEach(
          one -> db.put(AkkaKey.encodeRecordKey(NUMBER, one.sequence()), AkkaEnvelope.encode(one)));
    }
  }

  private void anchor(long sequence, Hash link) throws IOException {
    Files.delete(home.journalAnchor());
    var anchor =
        JournalAnchor.of(Optional.empty(), List.of(new HashChain("audit", sequence, link)));
    JournalAnchorFile.create(new FileDisk(), home, anchor.canonical()).close();
  }

  private List<String> start() {
    return StartCheck.run(new FileDisk(), home, Histories.CODECS).stream()
        .map(PublicText::detailed)
        .toList();
  }

  @Test
  void doesNotReadAnOldTableOfTheAuditWhichTheFullCheckReads() throws IOException {
    TestFiles.flipBit(tables.get(1), 100);

    assertThat(start()).isEmpty();
    assertThatThrownBy(() -> StartCheck.run(new FileDisk(), home))
        .hasMessageContaining(tables.get(1).toString());
  }

  @Test
  void findsAChangedBitOfADecision() throws IOException {
    TestFiles.flipBit(tables.getFirst(), 100);

    assertThatThrownBy(this::start).hasMessageContaining(tables.getFirst().toString());
  }

  @Test
  void findsAMissingTableOfTheAudit() throws IOException {
    Files.delete(tables.get(1));

    assertThatThrownBy(this::start).hasMessageContaining(tables.get(1).toString());
  }

  @Test
  void acceptsALaggingAnchorButNoShortenedOrRewrittenAudit() throws IOException {
    anchor(30, audit.get(29).link());
    assertThat(start()).isEmpty();
    anchor(42, audit.getLast().link());
    assertThatThrownBy(this::start).hasMessageContaining("rolled back: stream audit ends at 41");
    anchor(41, audit.getFirst().link());
    assertThatThrownBy(this::start).hasMessageContaining("rewritten");
  }

  @Test
  void findsTheEndsOfAllStreamsWithoutAScan() {
    assertThat(JournalFiles.open(home.journal()).counters())
        .isEqualTo(Map.of("audit", 41L, "ratifier", 3L));
  }
}
