package org.alphadelta.store.disk;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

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

  private static final long MIB = 1L << 20;

  public FreeSpaceCheck {
    folders = List.copyOf(folders);
  }

  /** Checks only the volume of {@code folder}, which need not exist yet. */
  public FreeSpaceCheck(Path folder, int warnBelowMib) {
    this(List.of(folder), warnBelowMib);
  }

  /** Checks every volume on which a node stores data. */
  public static FreeSpaceCheck of(HomeLayout home, int warnBelowMib) {
    return new FreeSpaceCheck(Volumes.of(home), warnBelowMib);
  }

  /** Returns the bytes available to this user on the fullest volume, or 0 if that is unknown. */
  public long freeBytes() {
    return folders.stream().mapToLong(Volumes::freeBytes).min().orElse(0);
  }

  /** Returns the directory on the volume with the least free space. */
  public Path fullest() {
    return Collections.min(folders, Comparator.comparingLong(Volumes::freeBytes));
  }

  /** Returns the reason to stop the node, or empty if there is enough free space. */
  public Optional<String> shortage() {
    return below(FLOOR_MIB, "is full");
  }

  /** Returns a warning that names each volume that is low on space, or empty if there is none. */
  public Optional<String> warning() {
    return below(warnBelowMib, "is filling up, and the node stops below " + FLOOR_MIB + " MiB");
  }

  private Optional<String> below(long mib, String what) {
    return folders.stream()
        .flatMap(folder -> below(folder, mib, what).stream())
        .reduce((one, other) -> one + "; " + other);
  }

  private static Optional<String> below(Path folder, long mib, String what) {
    long left = Volumes.freeBytes(folder) / MIB;
    return left >= mib
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "the disk of %s %s: found %s MiB free, expected at least %s",
                folder, what, left, mib));
  }
}
