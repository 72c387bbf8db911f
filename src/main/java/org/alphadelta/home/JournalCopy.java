package org.alphadelta.home;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.alphadelta.core.Bytes;
import org.alphadelta.inspect.read.AkkaKey;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteBatch;

/** Writes a journal from elsewhere into a home, as Akka Persistence lays it out in LevelDB. */
public final class JournalCopy {
  /** Akka's number of its first stream. */
  private static final int FIRST = 10;

  private static final int BATCH = 1_000;

  private JournalCopy() {}

  /**
   * Replaces a home's journal by all records of another one; durable on return. The caller holds
   * the home's lock, and checks the home afterwards.
   */
  public static void replace(Disk disk, HomeLayout home, RecordSource source) throws IOException {
    JournalPruning.finish(disk, home);
    disk.mkdirs(home.prunedJournal());
    disk.mkdirs(home.journal());
    try (DB journal = LevelEngine.current().open(home.prunedJournal())) {
      int number = FIRST;
      for (String stream : source.streams()) {
        write(journal, number, stream, source);
        number++;
      }
    }
    JournalPruning.makeDurable(disk, home.prunedJournal());
    disk.rename(home.journal(), home.replacedJournal());
    disk.syncDirectory(home.home());
    JournalPruning.finish(disk, home);
  }

  private static void write(DB journal, int number, String stream, RecordSource source) {
    journal.put(AkkaKey.name(number), Bytes.utf8(stream).toArray());
    Batch batch = new Batch(journal);
    source.read(
        stream,
        1,
        entry -> {
          if (!(entry instanceof StoredEntry.Recorded recorded)) {
            throw new IllegalStateException(
                "a journal that was checked holds records alone, found " + entry);
          }
          batch.put(
              AkkaKey.record(number, recorded.sequence()), AkkaEnvelope.of(recorded.record()));
          batch.highest = recorded.sequence();
          return true;
        });
    batch.put(
        AkkaKey.record(number, 0), ByteBuffer.allocate(Long.BYTES).putLong(batch.highest).array());
    batch.write();
  }

  private static final class Batch {
    private final DB journal;
    private WriteBatch waiting;
    private int size;
    private long highest;

    private Batch(DB journal) {
      this.journal = journal;
      this.waiting = journal.createWriteBatch();
    }

    private void put(byte[] key, byte[] value) {
      waiting.put(key, value);
      size++;
      if (size == BATCH) {
        write();
      }
    }

    private void write() {
      journal.write(waiting);
      try {
        waiting.close();
      } catch (IOException e) {
        throw new IllegalStateException("a batch holds no resource that can fail", e);
      }
      waiting = journal.createWriteBatch();
      size = 0;
    }
  }
}
