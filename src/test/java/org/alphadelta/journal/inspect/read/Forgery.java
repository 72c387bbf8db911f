package org.alphadelta.journal.inspect.read;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;

/**
 * Rewrites a journal as an attacker without keys could: any records, correctly linked, in a fresh
 * database.
 */
public final class Forgery {
  /** The number of Akka's first stream. Akka ignores lower numbers. */
  static final int FIRST = 10;

  private Forgery() {}

  /** The records of a journal in a directory, stream by stream. */
  public static List<JournalRecord> read(Path journal) {
    RecordSource source = StoppedJournal.of(journal).source();
    List<JournalRecord> records = new ArrayList<>();
    for (String stream : source.streams()) {
      records.addAll(records(source, stream));
    }
    return records;
  }

  /**
   * Replaces a stopped node's journal by one whose records {@code change} may edit, add, remove.
   */
  public static void rewrite(Path journal, Consumer<List<JournalRecord>> change) {
    RecordSource before = RecordSource.of(read(journal));
    clear(journal);
    List<JournalRecord> all = new ArrayList<>();
    for (String stream : before.streams()) {
      List<JournalRecord> records = records(before, stream);
      change.accept(records);
      all.addAll(relinked(records));
    }
    write(journal, all);
  }

  /** Writes whole streams into a new journal. */
  public static void write(Path journal, List<JournalRecord> records) {
    Map<String, Integer> numbers = new TreeMap<>();
    try (DB db = LevelEngine.NATIVE.open(journal)) {
      for (JournalRecord record : records) {
        int number = numbers.computeIfAbsent(record.stream(), name -> numbers.size() + FIRST);
        db.put(key(1, 0, number), record.stream().getBytes(StandardCharsets.UTF_8));
        db.put(key(number, record.sequence(), 0), AkkaEnvelope.encode(record));
        db.put(
            key(number, 0, 0), ByteBuffer.allocate(Long.BYTES).putLong(record.sequence()).array());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes streams of any length, which are linked already, into a new journal. */
  public static void write(Path journal, Iterator<JournalRecord> records) {
    Map<String, Integer> numbers = new TreeMap<>();
    try (DB db = LevelEngine.NATIVE.open(journal)) {
      while (records.hasNext()) {
        try (WriteBatch batch = db.createWriteBatch()) {
          for (int i = 0; i < 1_000 && records.hasNext(); i++) {
            JournalRecord record = records.next();
            int number = numbers.computeIfAbsent(record.stream(), name -> numbers.size() + FIRST);
            batch.put(key(1, 0, number), record.stream().getBytes(StandardCharsets.UTF_8));
            batch.put(key(number, record.sequence(), 0), AkkaEnvelope.encode(record));
            batch.put(
                key(number, 0, 0),
                ByteBuffer.allocate(Long.BYTES).putLong(record.sequence()).array());
          }
          db.write(batch);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the same events, renumbered and relinked as a complete stream. */
  public static List<JournalRecord> relinked(List<JournalRecord> records) {
    List<JournalRecord> linked = new ArrayList<>();
    Hash previous = JournalRecord.NOTHING_BEFORE;
    for (JournalRecord r : records) {
      JournalRecord next =
          new JournalRecord(
                  r.stream(),
                  linked.size() + 1,
                  previous,
                  r.manifest(),
                  r.payload(),
                  r.timeMillis(),
                  previous,
                  r.correlation(),
                  r.cause())
              .withComputedLink();
      previous = next.link();
      linked.add(next);
    }
    return linked;
  }

  static byte[] key(int stream, long sequence, int mapping) {
    return ByteBuffer.allocate(20).putInt(stream).putLong(sequence).putInt(mapping).array();
  }

  /** Returns the records of one stream, all of which must be readable. */
  static List<JournalRecord> records(RecordSource source, String stream) {
    List<JournalRecord> records = new ArrayList<>();
    source
        .readPage(stream, 1, Integer.MAX_VALUE)
        .forEach(entry -> records.add(((StoredEntry.Recorded) entry).record()));
    return records;
  }

  /** Deletes all files of a journal. */
  public static void clear(Path journal) {
    FileDisk disk = new FileDisk();
    disk.list(journal).forEach(name -> disk.delete(journal.resolve(name)));
  }
}
