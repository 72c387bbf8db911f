package org.alphadelta.storage.leveldb;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.core.OperatorError;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileStatus;

/**
 * Deals with other LevelDB programs, such as plyvel or classic-level, that open one of the node's
 * databases. LevelDB has no read-only mode, so such a program rewrites files even if it only reads.
 */
public final class OtherPrograms {
  private static final Pattern NEWER_TABLE = Pattern.compile("[0-9]{6,}\\.ldb");

  private OtherPrograms() {}

  /**
   * Returns whether another program has the database open. This writes nothing. Do not call it for
   * a database that this process has open, because POSIX would release that lock.
   *
   * @throws DiskFailure if the lock file cannot be read
   */
  public static boolean haveOpen(Path directory) {
    Path file = directory.resolve("LOCK");
    if (!FileStatus.isRegularFile(file)) {
      return false;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
        FileLock shared = channel.tryLock(0, Long.MAX_VALUE, true)) {
      return shared == null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    } catch (IOException e) {
      throw new DiskFailure("lock", file, e);
    }
  }

  /**
   * Checks that a database may be changed.
   *
   * @throws OperatorError with exit code 10 if another program has it open
   */
  public static void requireClosed(Path directory) {
    if (haveOpen(directory)) {
      throw OperatorError.safetyStop(
          directory + " is open in another program; close that program, and let it use a copy");
    }
  }

  /**
   * Renames the tables of a closed database from {@code .ldb}, as LevelDB names them since version
   * 1.14, to {@code .sst}, the only name that both {@link LevelEngine}s look for. The format is the
   * same. Every reader accepts a mix of both names, so a crash does no harm. The caller must hold
   * the home's lock.
   *
   * @return the number of renamed tables
   */
  public static int renameLdbFilesToSst(Disk disk, Path directory) {
    List<String> tables =
        disk.list(directory).stream().filter(NEWER_TABLE.asMatchPredicate()).toList();
    for (String table : tables) {
      disk.rename(directory.resolve(table), directory.resolve(table.replace(".ldb", ".sst")));
    }
    if (!tables.isEmpty()) {
      disk.syncDirectory(directory);
    }
    return tables.size();
  }
}
