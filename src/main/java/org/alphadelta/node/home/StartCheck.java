package org.alphadelta.node.home;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.alphadelta.core.PublicText;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.inspect.verify.FileCheck;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Quarantine;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelFiles;
import org.alphadelta.storage.leveldb.OtherPrograms;

/**
 * Checks a home before the node opens any file for writing, because LevelDB silently drops data
 * that it cannot read. The caller must hold the home's lock.
 *
 * <p>If irreplaceable data is damaged, the check throws {@link StoreDamage} and changes nothing.
 * Otherwise the check makes three kinds of repair. It moves writes that a crash left incomplete to
 * the quarantine directory. It restores damaged genesis files from their second copy. It renames
 * the tables that another LevelDB program has written ({@link OtherPrograms}). It also finishes
 * dropping chains ({@link LeftChains}).
 */
public final class StartCheck {
  private StartCheck() {}

  /** Checks and repairs a home. Returns one log line for each repair. */
  public static List<PublicText> run(Disk disk, HomeLayout home) {
    new JournalRepair(disk, home).finishInterruptedMove();
    return run(disk, home, FileCheck::checkJournal);
  }

  /**
   * Like {@link #run(Disk, HomeLayout)}, for a node that is about to replay the journal with these
   * codecs. Fails with exit code 11, before any repair, if a newer version has written to it. It
   * checks only the end of the audit, which the node does not replay.
   */
  public static List<PublicText> run(Disk disk, HomeLayout home, EventCodecs codecs) {
    new JournalRepair(disk, home).finishInterruptedMove();
    return run(
        disk,
        home,
        files -> HomeFormat.requireKnownEventTypes(home, files.checkJournalForStart(), codecs));
  }

  private static List<PublicText> run(Disk disk, HomeLayout home, Consumer<FileCheck> journal) {
    for (String pair : home.pairNames(disk)) {
      new FileTree(disk, home.chains().resolve(pair)).deleteIfMarkedMoved();
    }
    List<Path> databases = new ArrayList<>(new HomeView(home).databases());
    databases.add(home.journal());
    databases.forEach(OtherPrograms::requireClosed);
    FileCheck files = checkFiles(disk, home, journal);
    List<PublicText> lines = new ArrayList<>(files.checkedGenesisFiles().repairFaults(disk));
    new LeftChains(disk, home).finishInterruptedDrops();
    files.tornWrites().forEach(torn -> lines.add(quarantineTornWrite(disk, home, torn)));
    for (Path database : databases) {
      if (OtherPrograms.renameLdbFilesToSst(disk, database) > 0) {
        lines.add(
            PublicText.of(
                "%s: another LevelDB program has opened this directory, so its .ldb files were"
                    + " renamed to .sst; let such programs use a copy",
                home.relativePathForDisplay(database)));
      }
    }
    return List.copyOf(lines);
  }

  private static PublicText quarantineTornWrite(Disk disk, HomeLayout home, LevelFiles.Torn torn) {
    Path kept = new Quarantine(disk, home).truncateAndSaveTail(torn.file(), torn.offset());
    return PublicText.of(
        "%s: removed an incomplete write at byte %s; the removed bytes are kept in %s",
        home.relativePathForDisplay(torn.file()),
        PublicText.number(torn.offset()),
        home.relativePathForDisplay(kept));
  }

  private static FileCheck checkFiles(Disk disk, HomeLayout home, Consumer<FileCheck> journal) {
    try {
      FileCheck files =
          new FileCheck(
              home,
              damage -> {
                throw new LeftChains(disk, home).withDropAdvice(damage);
              });
      files.checkStoresAndSigningFiles(store -> store.check(LevelFiles::checkBeforeOpening));
      journal.accept(files);
      return files;
    } catch (DiskFailure failure) {
      throw StoreDamage.of(failure);
    }
  }
}
