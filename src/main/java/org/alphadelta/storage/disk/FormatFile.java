package org.alphadelta.storage.disk;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * The file {@code format} of a node's home or a signer's directory. It holds one number for the
 * layouts of all other files (docs/reference/formats.md). A directory of another format is not
 * damaged, and this build must neither repair it nor guess what it means.
 *
 * <p>A directory with only keys and settings needs no such file, because operators assemble those
 * by hand. It gets one before its first data, when a process {@linkplain HomeLock#acquire locks}
 * it.
 */
public record FormatFile(HomeLayout home) {
  /** The format that this build writes. */
  public static final int CURRENT = 8;

  /** The first format in which a signing state has the file {@code signing/validator}. */
  public static final int SIGNER = 7;

  /** The package {@code conversion} has the steps from this format on. */
  private static final int OLDEST = 3;

  private static final int MAX_BYTES = 4096;

  /**
   * Release 0.4.0 creates these when a home joins a cluster, and removes them when it leaves. In
   * between, the home's signing states are outdated copies, with which it could sign twice.
   */
  private static final List<String> DATABASE_CLUSTER_MARKERS =
      List.of("follower", "keys/cluster.key");

  /**
   * Returns the directory's format if this build reads it, and writes nothing.
   *
   * @throws OperatorError with exit code 11 if it is too old or too new, or belongs to a cluster of
   *     release 0.4.0
   * @throws StoreDamage if the file does not hold a number
   */
  public int requireReadable() {
    for (String marker : DATABASE_CLUSTER_MARKERS) {
      if (FileStatus.exists(home.root().resolve(marker), LinkOption.NOFOLLOW_LINKS)) {
        throw databaseClusterError(home.root(), "it has " + marker);
      }
    }
    // A node that starts meanwhile writes the file before its data, so look for the file again.
    if (Files.notExists(home.formatFile()) && hasData() && Files.notExists(home.formatFile())) {
      throw otherVersionError(home.root(), "an older", "it has data but no file 'format'");
    }
    Optional<Bytes> content = new ReadOnlyDisk().read(home.formatFile(), MAX_BYTES);
    if (content.isPresent()) {
      String text = content.get().utf8().strip();
      if (!text.matches("[1-9][0-9]{0,8}")) {
        throw new StoreDamage(home.formatFile(), 0, "the file does not hold a format number");
      }
      requireReadable(home.root(), Digits.toLong(text));
      return Digits.toInt(text);
    }
    return CURRENT;
  }

  /** Fails with exit code 11 unless this build reads the format of a directory or a backup. */
  public static void requireReadable(Path subject, long format) {
    if (format < OLDEST || format > CURRENT) {
      throw otherVersionError(
          subject,
          format < CURRENT ? "an older" : "a newer",
          "it has format "
              + format
              + ", and this version reads formats "
              + OLDEST
              + " to "
              + CURRENT);
    }
  }

  /** Returns whether a copy from before the conversion has been put over the directory. */
  public boolean isOlderThanSigningState(Disk disk) {
    return disk.exists(home.validatorState()) && requireReadable() < SIGNER;
  }

  /** Durably records this build's format, unless the directory already names one. */
  public void writeIfAbsent(Disk disk) {
    if (!disk.exists(home.formatFile())) {
      new AtomicFile(disk, home.formatFile()).replace(Bytes.utf8(CURRENT + "\n"));
    }
  }

  /**
   * Durably closes a home of an earlier format to its release. Call it before writing data that
   * only this format has.
   */
  public void raiseToCurrent(Disk disk) {
    if (disk.exists(home.formatFile()) && requireReadable() < CURRENT) {
      if (isOlderThanSigningState(disk)) {
        new FileTree(disk, home.signingClaim()).delete(); // so that it stays a copy
      }
      new AtomicFile(disk, home.formatFile()).replace(Bytes.utf8(CURRENT + "\n"));
    }
  }

  /** Returns the error (exit code 11) for a directory with other signs of a newer version. */
  public OperatorError newerVersionError(String evidence) {
    return otherVersionError(home.root(), "a newer", evidence);
  }

  /** Returns the error (exit code 11) for a home or a backup of a cluster of release 0.4.0. */
  public static OperatorError databaseClusterError(Path subject, String evidence) {
    return new OperatorError(
        ExitCode.WRONG_BUILD,
        lenientFormat(
            "%s belongs to a cluster on PostgreSQL, which this version of adn does not run: %s. Nothing was changed. Stop all machines, and run 'adn cluster leave' with adn 0.4.0 on the one that held the seat. Then update that machine, and form the cluster again with 'adn cluster init'; see docs/reference/formats.md.",
            subject, evidence));
  }

  private boolean hasData() {
    return FileStatus.exists(home.currentPairFile())
        || FileStatus.exists(home.journal().resolve("CURRENT"))
        || new ReadOnlyDisk()
            .list(home.signing()).stream().anyMatch(name -> name.endsWith(".state"));
  }

  private static OperatorError otherVersionError(Path subject, String age, String evidence) {
    return new OperatorError(
        ExitCode.WRONG_BUILD,
        lenientFormat(
            "%s was written by %s version of adn: %s. Nothing was changed. Use that version, or see docs/reference/formats.md.",
            subject, age, evidence));
  }
}
