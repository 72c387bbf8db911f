package org.alphadelta.operator.access;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.text.UserText;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FreeSpaceCheck;

/** Translates exceptions into the message and the exit code that an operator gets. */
public final class OperatorErrors {
  /** The system's messages for a path that cannot name a file. */
  private static final Pattern BAD_PATH =
      Pattern.compile("File name too long|Too many levels of symbolic links|(Is|Not) a directory");

  private OperatorErrors() {}

  /** Returns the message and exit code for an exception. An unknown exception gets exit code 1. */
  public static OperatorError of(Throwable failure) {
    return findFullDiskError(failure).orElseGet(() -> translateByType(failure));
  }

  /** Returns exit code 12 for a local write that has found no room. */
  private static Optional<OperatorError> findFullDiskError(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (failure instanceof OperatorError) {
      return Optional.empty();
    }
    return causes.stream()
        .flatMap(cause -> describeFullDisk(cause).stream())
        .findFirst()
        .map(line -> new OperatorError(ExitCode.NO_ROOM, line));
  }

  private static Optional<String> describeFullDisk(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return switch (failure) {
      case DiskFailure disk ->
          FreeSpaceCheck.at(disk.file()).explainWriteFailure("cannot " + message);
      case FileSystemException file when file.getFile() != null ->
          FreeSpaceCheck.at(Path.of(file.getFile())).explainWriteFailure("cannot write " + message);
      case IOException unnamed when message.contains(FreeSpaceCheck.NO_SPACE) ->
          Optional.of(
              "Cannot write a file: " + message + ". Free some space or inodes, and try again.");
      default -> Optional.empty();
    };
  }

  private static OperatorError translateByType(Throwable failure) {
    return switch (failure) {
      case OperatorError problem -> problem;
      case ConfigException config -> new OperatorError(ExitCode.USAGE, config.lines());
      case KeyFileException key -> OperatorError.usage(String.valueOf(key.getMessage()));
      case UnsafeState unsafe -> OperatorError.safetyStop("safety stop: " + unsafe.getMessage());
      case UncheckedIOException unchecked ->
          translateFileError(
              Objects.requireNonNullElse(unchecked.getCause(), unchecked), unchecked);
      case IOException io -> translateFileError(io, io);
      default -> new OperatorError(ExitCode.FAILURE, "unexpected failure: " + failure);
    };
  }

  private static OperatorError translateFileError(Throwable cause, Throwable shown) {
    return switch (cause) {
      case UserText.TooLarge large -> OperatorError.usage(String.valueOf(large.getMessage()));
      case NoSuchFileException missing ->
          OperatorError.usage(missing.getFile() + ": no such file. Check the path.");
      case AccessDeniedException denied ->
          OperatorError.usage(
              denied.getFile() + ": permission denied. Check the file's owner and permissions.");
      case FileAlreadyExistsException existing ->
          OperatorError.usage(
              existing.getFile() + " already exists. Remove it, or choose another name.");
      case FileSystemException file -> inaccessibleFileError(file);
      // A directory can be opened, and the failure of its first read names no path.
      case IOException read when isBadPath(String.valueOf(read.getMessage())) ->
          OperatorError.usage("Cannot use a file: " + shown.getMessage() + ". Check the path.");
      default -> new OperatorError(ExitCode.FAILURE, "unexpected failure: " + shown.getMessage());
    };
  }

  /** The JDK has no exception of its own for a path that leads through a regular file. */
  private static OperatorError inaccessibleFileError(FileSystemException failure) {
    Path path = Path.of(Objects.requireNonNullElse(failure.getFile(), ""));
    for (Path parent = path.getParent(); parent != null; parent = parent.getParent()) {
      if (Files.isRegularFile(parent)) {
        return OperatorError.usage(parent + " is a file, not a directory. Check the path.");
      }
    }
    String reason =
        Objects.requireNonNullElse(failure.getReason(), failure.getClass().getSimpleName());
    String line = "Cannot access " + failure.getFile() + ": " + reason;
    return isBadPath(reason)
        ? OperatorError.usage(line + ". Check the path.")
        : OperatorError.notReady(line + ". Fix that, and try again.");
  }

  private static boolean isBadPath(String reason) {
    return BAD_PATH.matcher(reason).lookingAt();
  }
}
