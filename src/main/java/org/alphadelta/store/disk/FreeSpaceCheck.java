package org.alphadelta.store.disk;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Checks the free disk space of a home. It warns below {@code warnBelowMib} and asks for a stop
 * below {@link #FLOOR_MIB}.
 *
 * <p>The node must stop before the disk is full. LevelDB's native library writes through mapped
 * memory, so a full disk would kill the process.
 */
public record FreeSpaceCheck(Path home, int warnBelowMib) {
  /**
   * The node stops when less than this many MiB of disk space are free. The remaining space allows
   * an orderly shutdown.
   */
  public static final long FLOOR_MIB = 32;

  private static final long MIB = 1L << 20;

  /** Returns the bytes available to this user, or 0 if that cannot be determined. */
  public long freeBytes() {
    // FileStore is not used because it cannot find the mount point in a chroot.
    return home.toFile().getUsableSpace();
  }

  /** Returns the reason to stop the node, or empty if there is enough free space. */
  public Optional<String> shortage() {
    return below(FLOOR_MIB, "is full");
  }

  /** Returns a warning for the operator, or empty if there is enough free space. */
  public Optional<String> warning() {
    return below(warnBelowMib, "is filling up, and the node stops below " + FLOOR_MIB + " MiB");
  }

  private Optional<String> below(long mib, String what) {
    long left = freeBytes() / MIB;
    return left >= mib
        ? Optional.empty()
        : Optional.of(
            lenientFormat(
                "the disk of %s %s: found %s MiB free, expected at least %s",
                home, what, left, mib));
  }
}
