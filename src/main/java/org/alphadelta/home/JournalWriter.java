package org.alphadelta.home;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.alphadelta.inspect.read.AkkaKey;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;
import org.iq80.leveldb.WriteOptions;

/** Writes a new journal to LevelDB in the layout of Akka Persistence, in batches. */
final class JournalWriter implements AutoCloseable {
  private static final int BATCH = 1_000;

  private final Path directory;
  private final DB journal;
  private WriteBatch batch;
  private int waiting;

  JournalWriter(Path directory) {
    this.directory = directory;
    this.journal = LevelEngine.current().open(directory);
    this.batch = journal.createWriteBatch();
  }

  /**
   * Adds a record to a journal stream. {@code stream} is the number that Akka's LevelDB plugin uses
   * in its keys instead of the stream's name.
   */
  void put(int stream, JournalRecord record) {
    put(AkkaKey.record(stream, record.sequence()), AkkaEnvelope.of(record));
  }

  /** Sets the highest sequence number of a stream. */
  void putCounter(int stream, long highest) {
    put(AkkaKey.record(stream, 0), ByteBuffer.allocate(Long.BYTES).putLong(highest).array());
  }

  void put(byte[] key, byte[] value) {
    if (waiting == BATCH) {
      write(false);
      batch = journal.createWriteBatch();
      waiting = 0;
    }
    batch.put(key, value);
    waiting++;
  }

  /** Writes and syncs the last batch. */
  void finish() {
    write(true);
  }

  private void write(boolean durable) {
    journal.write(batch, new WriteOptions().sync(durable));
    try {
      batch.close();
    } catch (IOException e) {
      throw new DiskFailure("write", directory, e);
    }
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
