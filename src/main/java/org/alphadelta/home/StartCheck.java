package org.alphadelta.home;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.verify.FileCheck;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.Quarantine;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.leveldb.LevelFiles;

/**
 * Checks a home before anything in it is opened for writing, because LevelDB silently drops what it
 * cannot read. What this node alone had is a {@link StoreDamage}, and the home stays as it was.
 * Otherwise the unfinished ends that a crash left are cut and kept, and what exists elsewhere is
 * made again. The caller holds the home's lock.
 */
public final class StartCheck {
  private StartCheck() {}

  /** One line for each file that was cut or made again. */
  public static List<String> run(Disk disk, HomeLayout home) {
    JournalPruning.finish(disk, home);
    return run(disk, home, FileCheck::journal, SharedBlocks.NONE);
  }

  /**
   * As {@link #run(Disk, HomeLayout)}, for a validator whose journal and last blocks are not in its
   * home.
   */
  public static List<String> run(
      Disk disk, HomeLayout home, RecordSource journal, SharedBlocks shared) {
    return run(disk, home, files -> files.journal(journal), shared);
  }

  private static List<String> run(
      Disk disk, HomeLayout home, Consumer<FileCheck> journal, SharedBlocks shared) {
    FileCheck files = checked(home, journal, shared);
    List<String> lines = new ArrayList<>(files.genesis().restore(disk));
    Quarantine quarantine = new Quarantine(disk, home);
    for (LevelFiles.Torn torn : files.torn()) {
      Path kept = quarantine.takeEnd(torn.file(), torn.offset());
      lines.add(
          torn.file()
              + ": cut from byte "
              + torn.offset()
              + " on, a write that a crash left unfinished; kept in "
              + kept);
    }
    return List.copyOf(lines);
  }

  private static FileCheck checked(
      HomeLayout home, Consumer<FileCheck> journal, SharedBlocks shared) {
    try {
      FileCheck files =
          new FileCheck(
              home,
              damage -> {
                throw damage;
              });
      files.chains(LevelFiles::lookBeforeOpening, shared);
      journal.accept(files);
      return files;
    } catch (DiskFailure failure) {
      throw StoreDamage.of(failure);
    }
  }

  /**
   * Reads the data of every chain's tables, which the check before a start leaves out because it
   * may be large; while the node runs, on a thread that may take its time.
   *
   * @throws StoreDamage at the first damaged place
   */
  public static void runInBackground(Disk disk, HomeLayout home) {
    for (String pair : disk.list(home.chains())) {
      for (ChainKind kind : ChainKind.values()) {
        LevelFiles.lookAtTables(home.blocks(pair, kind)).requireUndamaged();
      }
    }
  }
}
