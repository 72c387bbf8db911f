package org.alphadelta.storage.disk;

import static com.google.common.base.Strings.lenientFormat;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.condition.ConditionCode;

/**
 * Checks the free space of one or more volumes. It warns below {@code warnBelowMib} and asks for a
 * stop below {@link #FLOOR_MIB}.
 *
 * <p>The node must stop before the disk is full. LevelDB's native library writes through mapped
 * memory, so a full disk would kill the process.
 *
 * @param folders one directory on each volume, which names that volume in messages
 */
public record FreeSpaceCheck(List<Path> folders, int warnBelowMib) {
  /**
   * The node stops when less than this many MiB of disk space are free. The remaining space allows
   * an orderly shutdown.
   */
  public static final long FLOOR_MIB = 32;

  /**
   * The MiB that a copy must leave free on a running node's volume. A merge of LevelDB's tables
   * takes up to 96 for a moment.
   */
  public static final int SPARE_MIB = (int) FLOOR_MIB + 96;

  private static final long MIB = 1L << 20;

  /** The number of files that a volume must have room for. A start creates fewer. */
  private static final int SPARE_INODES = 64;

  /** The operating system's message for ENOSPC, which means a lack of bytes or of inodes. */
  public static final String NO_SPACE = "No space left on device";

  public FreeSpaceCheck {
    folders = List.copyOf(folders);
  }

  /** Checks only the volume of {@code folder}, which need not exist yet. */
  public FreeSpaceCheck(Path folder, int warnBelowMib) {
    this(List.of(folder), warnBelowMib);
  }

  /** Checks the volume of a file, which need not exist. It never warns. */
  public static FreeSpaceCheck at(Path file) {
    Path existing = Volumes.nearestExisting(file);
    return new FreeSpaceCheck(
        Files.isDirectory(existing) ? existing : AtomicFile.parentOf(existing), 0);
  }

  /**
   * Returns the MiB above the floor that a start needs beside databases of this size. A merge
   * writes no more than it reads, and both chains may merge at once.
   */
  public static long compactionReserveMib(long databaseBytes) {
    return Math.min(databaseBytes >> 20, 2 * (SPARE_MIB - FLOOR_MIB));
  }

  /** Checks every volume on which a node stores data. */
  public static FreeSpaceCheck of(HomeLayout home, int warnBelowMib) {
    return new FreeSpaceCheck(HomeVolumes.find(home).oneFolderPerVolume(), warnBelowMib);
  }

  /** Returns the bytes available to this user on the fullest volume, or 0 if that is unknown. */
  public long freeBytes() {
    return folders.stream().mapToLong(Volumes::freeBytes).min().orElse(0);
  }

  /** Returns the reason to stop the node and the next step, or empty if there is enough space. */
  public Optional<String> findShortage() {
    return findShortage(0);
  }

  /** Like {@link #findShortage()}, for a node that is about to write {@code plannedMib} more. */
  public Optional<String> findShortage(long plannedMib) {
    return describeIfBelow(FLOOR_MIB + plannedMib, "is full").map(FreeSpaceCheck::withNextStep);
  }

  /**
   * Returns the reason and the next step if a volume has free bytes, but no room for more files.
   * Java cannot read the number of free inodes, so this creates files. Do not call it often.
   */
  public Optional<String> probeInodeShortage() {
    return folders.stream()
        .filter(folder -> Volumes.freeBytes(folder) >= MIB && failsInodeProbe(folder))
        .findFirst()
        .map(
            folder ->
                lenientFormat(
                    "the disk of %s has %s MiB free, but has run out of inodes (see 'df -i')."
                        + " Delete files there that are not adn's, however small. See %s",
                    folder, Volumes.freeBytes(folder) / MIB, ConditionCode.DISK_LOW.runbookPath()));
  }

  /**
   * Returns what is lacking and the next step, if a write to these volumes has failed for lack of
   * room. Returns empty for any other failure.
   *
   * @param failure a sentence about the write that contains the operating system's message
   */
  public Optional<String> explainWriteFailure(String failure) {
    if (!failure.contains(NO_SPACE)) {
      return Optional.empty();
    }
    Path fullest = Collections.min(folders, Comparator.comparingLong(Volumes::freeBytes));
    return probeInodeShortage()
        .or(() -> Optional.of(withNextStep("the disk of " + fullest + " is full")))
        .map(cause -> failure + ": " + cause);
  }

  /** Each file loses its name as soon as it is open, so not even a crash leaves it behind. */
  private static boolean failsInodeProbe(Path folder) {
    Path probe = folder.resolve(".inode-probe");
    try (Closer files = Closer.create()) {
      for (int i = 0; i < SPARE_INODES; i++) {
        files.register(FileChannel.open(probe, CREATE, WRITE, DELETE_ON_CLOSE));
      }
      return false;
    } catch (IOException e) {
      return String.valueOf(e.getMessage()).contains(NO_SPACE);
    }
  }

  private static String withNextStep(String shortage) {
    ConditionCode code = ConditionCode.DISK_LOW;
    return shortage + ". " + code.nextStep() + " See " + code.runbookPath();
  }

  /** Returns a warning that names each volume that is low on space, or empty if there is none. */
  public Optional<String> findLowSpaceWarning() {
    return describeIfBelow(
        warnBelowMib, "is filling up, and the node stops below " + FLOOR_MIB + " MiB");
  }

  private Optional<String> describeIfBelow(long mib, String what) {
    return folders.stream()
        .flatMap(folder -> describeIfBelow(folder, mib, what).stream())
        .reduce((one, other) -> one + "; " + other);
  }

  private static Optional<String> describeIfBelow(Path folder, long mib, String what) {
    long left = Volumes.freeBytes(folder) / MIB;
    return left >= mib
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "the disk of %s %s: found %s MiB free, expected at least %s",
                folder, what, left, mib));
  }
}
