package org.alphadelta.home;

import java.io.IOException;
import org.alphadelta.core.Bytes;
import org.alphadelta.inspect.read.AkkaKey;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Copies a journal from any source into a home's LevelDB, in the layout of Akka Persistence. A
 * typical source is the PostgreSQL database of a validator that runs on several machines.
 */
public final class JournalCopy {
  private JournalCopy() {}

  /**
   * Replaces the home's journal with all records of {@code source}. The result is durable on
   * return. The caller must hold the home's lock, and must verify the home's files afterwards.
   */
  public static void replace(Disk disk, HomeLayout home, RecordSource source) throws IOException {
    JournalPruning.finish(disk, home);
    disk.mkdirs(home.prunedJournal());
    try (JournalWriter journal = new JournalWriter(home.prunedJournal())) {
      int number = AkkaKey.FIRST_STREAM;
      for (String stream : source.streams()) {
        write(journal, number, stream, source);
        number++;
      }
      journal.finish();
    }
    JournalPruning.makeDurable(disk, home.prunedJournal());
    JournalPruning.install(disk, home);
  }

  private static void write(JournalWriter journal, int number, String stream, RecordSource source) {
    journal.put(AkkaKey.name(number), Bytes.utf8(stream).toArray());
    long[] highest = {0};
    source.read(
        stream,
        1,
        entry -> {
          if (!(entry instanceof StoredEntry.Recorded recorded)) {
            throw new IllegalStateException(
                "a verified journal contains an unreadable entry: " + entry);
          }
          journal.put(number, recorded.record());
          highest[0] = recorded.sequence();
          return true;
        });
    journal.putCounter(number, highest[0]);
  }
}
