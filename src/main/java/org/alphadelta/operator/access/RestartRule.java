package org.alphadelta.operator.access;

import static java.nio.file.StandardOpenOption.READ;

import com.google.common.base.Throwables;
import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Volumes;

/**
 * Decides the exit code of a node or a signer that its files have failed, whether it was starting
 * or running. The code says whether a restart is safe. The first of these lines that fits applies:
 *
 * <pre>
 * 10  a sync or a write of a signing state has failed, or a call of LevelDB that may have synced
 * 12  a volume is full
 * 13  another call of the file system has failed, which leaves no more behind than a crash
 * 13  a file seems damaged or wrong, but a volume is absent or descriptors are lacking
 * </pre>
 *
 * <p>Every other failure keeps its own code. The last line is safe because each start checks the
 * files again.
 */
public final class RestartRule {
  /** A start has to open about this many more files before it can tell damage from a shortage. */
  private static final int SPARE_DESCRIPTORS = 64;

  /**
   * LevelDB reports only the system's message, and not the call. These show that it could not open
   * a file, or take its lock. Any other failure, except a full volume, counts as that of a sync.
   */
  private static final Pattern REFUSED_OPENING =
      Pattern.compile("Too many open files|No such file or directory|Permission denied|/LOCK\\b");

  /** The native LevelDB begins its message with this if a call of the file system has failed. */
  private static final String LEVELDB_ERROR = "IO error: ";

  private RestartRule() {}

  /**
   * Fails with exit code 10 after a failed sync, and with 13 if the machine lacks descriptors or a
   * volume of this directory.
   */
  public static void requireFitToStart(HomeLayout home) {
    FailedSync.requireNoneSinceBoot(home);
    Optional<OperatorError> lack = findLack(home);
    if (lack.isPresent()) {
      throw lack.get();
    }
  }

  /** Returns the exception with which the process ends: the rule's, or else {@code failure}. */
  public static Exception applyTo(Exception failure, HomeLayout home) {
    return decide(failure, home).map(Exception.class::cast).orElse(failure);
  }

  /**
   * Returns the exit code and the last line, or empty if the failure keeps its own. If it forbids a
   * restart, it also marks the home.
   */
  public static Optional<OperatorError> decide(Throwable failure, HomeLayout home) {
    Optional<DiskFailure> call = findInnermost(failure, DiskFailure.class);
    Throwable root = Throwables.getRootCause(failure);
    String what = describeFailedCall(failure);
    if (forbidsRestart(failure)) {
      FailedSync.mark(home);
      return Optional.of(
          OperatorError.safetyStop(
              "safety stop: " + what + ". See docs/monitoring/damage.md#a-sync-has-failed."));
    }
    if (root instanceof IOException && what.contains(FreeSpaceCheck.NO_SPACE)) {
      return call.map(one -> FreeSpaceCheck.at(one.file()))
          .orElseGet(() -> FreeSpaceCheck.of(home, 0))
          .explainWriteFailure(what)
          .map(line -> new OperatorError(ExitCode.NO_ROOM, line));
    }
    Optional<OperatorError> late = findLateFile(failure);
    if (late.isPresent()) {
      return late;
    }
    if (call.isPresent()
        || root instanceof FileSystemException
        || (root instanceof IOException && REFUSED_OPENING.matcher(what).find())) {
      return Optional.of(
          OperatorError.notReady(
              what
                  + ". A restart is safe; see docs/runbooks/README.md#the-node-exits-with-code-13."));
    }
    Optional<StoreDamage> damage = findInnermost(failure, StoreDamage.class);
    int own = OperatorErrors.of(failure).exitCode();
    return damage.isPresent() || own == ExitCode.USAGE || own == ExitCode.WRONG_BUILD
        ? findLack(home).or(() -> damage.flatMap(one -> findEmptyFolder(one, home)))
        : Optional.empty();
  }

  /**
   * Returns exit code 13, with the reader's own message, for a key, a passphrase, a certificate or
   * an included file that is missing or unreadable. It may still be on its way. A wrong one has no
   * such cause, and so gets no restart, because a token locks after a few wrong PINs.
   */
  public static Optional<OperatorError> findLateFile(Throwable failure) {
    return (failure instanceof OperatorError
                || failure instanceof KeyFileException
                || failure instanceof ConfigException)
            && Throwables.getRootCause(failure) instanceof FileSystemException
        ? Optional.of(new OperatorError(ExitCode.NOT_READY, OperatorErrors.of(failure).lines()))
        : Optional.empty();
  }

  /** Returns whether the first line of the rule applies. */
  public static boolean forbidsRestart(Throwable failure) {
    Optional<DiskFailure> call = findInnermost(failure, DiskFailure.class);
    String what = describeFailedCall(failure);
    boolean isOfLevelDb =
        call.map(one -> one.operation().endsWith("LevelDB")).orElse(what.startsWith(LEVELDB_ERROR));
    return isOfLevelDb
        ? !(Throwables.getRootCause(failure) instanceof FileSystemException)
            && !what.contains(FreeSpaceCheck.NO_SPACE)
            && !REFUSED_OPENING.matcher(what).find()
        : call.filter(DiskFailure::mayHaveLostWrites).isPresent();
  }

  private static String describeFailedCall(Throwable failure) {
    Throwable root = Throwables.getRootCause(failure);
    String message = String.valueOf(root.getMessage());
    return findInnermost(failure, DiskFailure.class)
        .map(call -> "cannot " + call.getMessage())
        .orElse(message.startsWith(LEVELDB_ERROR) ? message : root.toString());
  }

  private static Optional<OperatorError> findLack(HomeLayout home) {
    try (Closer files = Closer.create()) {
      for (int i = 0; i < SPARE_DESCRIPTORS; i++) {
        files.register(FileChannel.open(Path.of("/dev/null"), READ));
      }
    } catch (IOException e) {
      return Optional.of(
          OperatorError.notReady(
              "cannot open enough files ("
                  + e.getMessage()
                  + "). Raise the limit of file descriptors; see docs/runbooks/README.md#the-node-exits-with-code-13."));
    }
    try {
      return HomeVolumes.find(home).findAbsent().map(OperatorError::notReady);
    } catch (DiskFailure failure) {
      return decide(failure, home);
    }
  }

  /** A mount point that the home has never seen mounted shows only in the files that it lacks. */
  private static Optional<OperatorError> findEmptyFolder(StoreDamage damage, HomeLayout home) {
    // The anchor is what reveals that a journal has lost its records.
    return Stream.of(Volumes.nearestExisting(damage.file()), home.journal())
        .limit(damage.file().equals(home.journalAnchor()) ? 2 : 1)
        .filter(Volumes::isEmptyFolder)
        .findFirst()
        .map(folder -> Volumes.emptyFolderError(folder).getMessage())
        .map(line -> OperatorError.notReady(line + " The check found: " + damage.getMessage()));
  }

  private static <T> Optional<T> findInnermost(Throwable failure, Class<T> type) {
    return Throwables.getCausalChain(failure).reversed().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
