package org.alphadelta.journal.inspect.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalFilesTest {
  @TempDir private Path directory;
  private final List<Long> seen = new ArrayList<>();

  @Test
  void skimsOnWhenACompactionReplacesTheTablesAhead() throws IOException {
    List<JournalRecord> records = Histories.audit(30);
    Forgery.write(directory, records.subList(0, 10));
    // Each opening turns the log into a table, which begins with its first record.
    for (int first = 10; first < 30; first += 10) {
      try (DB db = LevelEngine.NATIVE.open(directory)) {
        for (JournalRecord record : records.subList(first, first + 10)) {
          db.put(Forgery.key(Forgery.FIRST, record.sequence(), 0), AkkaEnvelope.encode(record));
        }
      }
    }
    try (DB db = LevelEngine.NATIVE.open(directory)) {
      JournalFiles.skim(
          directory,
          "audit",
          record -> {
            if (seen.isEmpty()) {
              db.compactRange(null, null);
            }
            return seen.add(record.sequence());
          });
    }
    assertThat(seen).isEqualTo(LongStream.rangeClosed(1, 30).boxed().toList());
  }

  @Test
  void offersNoRecordAfterARefusedOne() {
    Forgery.write(directory, Histories.audit(5));
    JournalFiles.skim(directory, "audit", one -> seen.add(one.sequence()) && one.sequence() < 3);
    assertThat(seen).containsExactly(1L, 2L, 3L);
  }

  @Test
  void skipsNothingAfterAnOverwrittenRecord() throws IOException {
    List<JournalRecord> records = Histories.audit(5);
    Forgery.write(directory, records);
    try (DB db = LevelEngine.NATIVE.open(directory)) {
      db.put(Forgery.key(Forgery.FIRST, 3, 0), AkkaEnvelope.encode(records.get(2)));
    }
    assertThat(skimAll()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void skipsNothingAfterARecordThatIsMarkedAsDeleted() throws IOException {
    Forgery.write(directory, Histories.audit(5));
    try (DB db = LevelEngine.NATIVE.open(directory)) {
      db.put(Forgery.key(Forgery.FIRST, 3, 1), new byte[0]);
    }
    assertThat(skimAll()).containsExactly(1L, 2L, 3L);
  }

  private List<Long> skimAll() {
    JournalFiles.skim(directory, "audit", one -> seen.add(one.sequence()));
    return seen;
  }
}
