package org.alphadelta.store.disk;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Monitors the free space of a home: it warns below {@code warnBelowMib}, long before the node must
 * stop. LevelDB's native library does not survive a full disk: it writes through mapped memory,
 * where the process is killed. So a node stops in order while there is still room. Nothing is
 * deleted.
 */
public record FreeSpaceCheck(Path home, int warnBelowMib) {
  /** Space that logs, journal and stores may still need for an orderly stop, in MiB. */
  public static final long FLOOR_MIB = 32;

  private static final long MIB = 1L << 20;

  /** Bytes that a process of this user can still write; 0 when the disk does not answer. */
  public long freeBytes() {
    // Not through FileStore, which looks for the mount point and cannot find it in a chroot.
    return home.toFile().getUsableSpace();
  }

  /** Why the node must stop; empty while there is room. */
  public Optional<String> shortage() {
    return below(FLOOR_MIB, "is full");
  }

  /** What the operator should do something about; empty while there is room enough. */
  public Optional<String> warning() {
    return below(warnBelowMib, "fills up; the node stops below " + FLOOR_MIB + " MiB");
  }

  private Optional<String> below(long mib, String what) {
    long left = freeBytes() / MIB;
    return left >= mib
        ? Optional.empty()
        : Optional.of(
            "the disk of "
                + home
                + " "
                + what
                + ": found "
                + left
                + " MiB free, expected at least "
                + mib);
  }
}
