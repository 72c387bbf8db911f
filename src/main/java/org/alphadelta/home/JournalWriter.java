package org.alphadelta.home;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.inspect.read.AkkaKey;
import org.alphadelta.inspect.read.JournalFiles;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.leveldb.LevelEngine;
import org.alphadelta.store.leveldb.LevelEntries;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/**
 * Writes a journal anew, as Akka Persistence lays it out: all streams of an old one as they are,
 * but for one, whose records are given.
 */
final class JournalWriter implements AutoCloseable {
  private static final int BATCH = 1_000;
  private static final LevelEntries.Range EVERYTHING =
      new LevelEntries.Range(new byte[0], new byte[] {(byte) 0xff});

  private final Path directory;
  private final DB journal;
  private final int stream;
  private WriteBatch batch;
  private int waiting;
  private JournalRecord last;

  /**
   * Copies the other streams.
   *
   * @param first of the stream's new records
   */
  JournalWriter(JournalFiles old, Path directory, JournalRecord first) {
    this.directory = directory;
    this.journal = LevelEngine.current().open(directory);
    this.stream = Objects.requireNonNull(old.numbers().get(first.stream()));
    this.batch = journal.createWriteBatch();
    byte[][] before = {new byte[0]};
    LevelEntries.walk(
        old.directory(),
        EVERYTHING,
        entry -> {
          AkkaKey key = AkkaKey.of(entry.key());
          boolean isNewest = !Arrays.equals(entry.key(), before[0]);
          if (isNewest && (key.kind() == AkkaKey.Kind.NAME || key.stream() != stream)) {
            put(entry.key(), entry.value().orElseThrow());
          }
          before[0] = entry.key();
          return true;
        });
    this.last = first;
    put(first);
  }

  /** Appends a record once more: with its time, and without a cause, which may be gone. */
  void repeat(JournalRecord record) {
    Hash link = last.link();
    last =
        new JournalRecord(
                record.stream(),
                last.sequence() + 1,
                link,
                record.manifest(),
                record.payload(),
                record.timeMillis(),
                link,
                record.correlation(),
                Optional.empty())
            .linked();
    put(last);
  }

  private void put(JournalRecord record) {
    put(AkkaKey.record(stream, record.sequence()), AkkaEnvelope.of(record));
  }

  private void put(byte[] key, byte[] value) {
    batch.put(key, value);
    waiting++;
    if (waiting == BATCH) {
      write(false);
      batch = journal.createWriteBatch();
      waiting = 0;
    }
  }

  private void write(boolean durable) {
    journal.write(batch, new WriteOptions().sync(durable));
    try {
      batch.close();
    } catch (IOException e) {
      throw new DiskFailure("write", directory, e);
    }
  }

  /** Makes everything durable. */
  void finish() {
    byte[] counter = ByteBuffer.allocate(Long.BYTES).putLong(last.sequence()).array();
    batch.put(AkkaKey.record(stream, 0), counter);
    write(true);
  }

  @Override
  public void close() {
    try {
      journal.close();
    } catch (IOException e) {
      throw new DiskFailure("close", directory, e);
    }
  }
}
