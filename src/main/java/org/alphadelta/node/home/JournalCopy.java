package org.alphadelta.node.home;

import com.google.common.primitives.Longs;
import java.io.IOException;
import java.nio.file.Path;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.journal.AkkaEnvelope;
import org.alphadelta.journal.inspect.read.AkkaKey;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.OtherPrograms;
import org.iq80.leveldb.DB;
import org.iq80.leveldb.WriteOptions;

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
  public static void replaceJournal(Disk disk, HomeLayout home, RecordSource source)
      throws IOException {
    recoverAfterCrash(disk, home);
    Path copy = home.unfinishedJournal();
    disk.mkdirs(copy);
    try (DB journal = LevelEngine.current().open(copy)) {
      int number = AkkaKey.FIRST_STREAM;
      for (String stream : source.streams()) {
        writeStream(journal, number++, stream, source);
      }
    }
    // LevelDB itself syncs only its newest log.
    for (String name : disk.list(copy)) {
      try (DiskFile file = disk.open(copy.resolve(name))) {
        file.sync();
      }
    }
    disk.syncDirectory(copy);
    disk.rename(copy, home.replacementJournal());
    disk.syncDirectory(home.journal());
    recoverAfterCrash(disk, home);
  }

  private static void writeStream(DB journal, int number, String stream, RecordSource source) {
    journal.put(AkkaKey.encodeNameKey(number), Bytes.utf8(stream).toArray());
    long[] highest = {0};
    source.read(
        stream,
        1,
        entry -> {
          if (!(entry instanceof StoredEntry.Recorded recorded)) {
            throw new UnsafeState("a verified journal contains an unreadable entry: " + entry);
          }
          highest[0] = recorded.sequence();
          journal.put(
              AkkaKey.encodeRecordKey(number, highest[0]), AkkaEnvelope.encode(recorded.record()));
          return true;
        });
    journal.put(
        AkkaKey.encodeRecordKey(number, 0),
        Longs.toByteArray(highest[0]),
        new WriteOptions().sync(true));
  }

  /**
   * Completes or rolls back a replacement or a move of the journal that a crash interrupted. A
   * complete replacement is copied into place, and an unfinished one is deleted. The journal's
   * directory is never renamed, because it may be a mount point or a link. Every change to a
   * journal starts here.
   *
   * @throws org.alphadelta.core.OperatorError if another program has the journal open
   */
  public static void recoverAfterCrash(Disk disk, HomeLayout home) {
    OtherPrograms.requireClosed(home.journal());
    FileTree journal = new FileTree(disk, home.journal());
    journal.deleteIfMarkedMoved();
    Path replacement = home.replacementJournal();
    if (disk.exists(replacement)) {
      journal.deleteAllBut(String.valueOf(replacement.getFileName()));
      new FileTree(disk, replacement).copyTo(home.journal());
      disk.rename(replacement, home.unfinishedJournal());
      disk.syncDirectory(home.journal());
    }
    new FileTree(disk, home.unfinishedJournal()).delete();
  }
}
