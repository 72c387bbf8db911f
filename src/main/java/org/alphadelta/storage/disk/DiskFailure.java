package org.alphadelta.storage.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;

/**
 * A failed disk operation, for example because of a full disk, missing permissions or an I/O error.
 * The data may not have reached the disk. The caller must not report it as stored, or send a
 * signature that depends on it.
 */
public final class DiskFailure extends UncheckedIOException implements Stopping {
  private final String operation;
  private final transient Path file;
  private final String reason;

  public DiskFailure(String operation, Path file, IOException cause) {
    super(operation + " " + file + ": " + describeCause(cause), cause);
    this.operation = operation;
    this.file = file;
    this.reason = describeCause(cause);
  }

  public DiskFailure(String operation, Path file, String why) {
    this(operation, file, new IOException(why));
  }

  /**
   * Returns the reason for an I/O error without the file path, which the JDK includes in its
   * messages.
   */
  private static String describeCause(IOException cause) {
    return switch (cause) {
      case NoSuchFileException missing -> "no such file";
      case AccessDeniedException denied -> "permission denied";
      case FileSystemException known when known.getReason() != null -> known.getReason();
      default -> String.valueOf(cause.getMessage());
    };
  }

  public String operation() {
    return operation;
  }

  /**
   * Returns whether a sync failed. The content on disk is then unknown, so the operation must not
   * be retried.
   */
  public boolean isSyncFailure() {
    return operation.startsWith("sync");
  }

  /**
   * Returns whether a sync, or a write of a signing state, has failed. A restart could then rely on
   * data that the disk does not have, because Linux goes on serving lost writes from memory.
   */
  public boolean mayHaveLostWrites() {
    // A directory is opened for its sync, and only the opening fails with a FileSystemException.
    return !(getCause() instanceof FileSystemException)
        && (isSyncFailure() || isWriteOfSigningState());
  }

  /** A full disk is harmless beside a state, as in the temporary file that is to replace it. */
  private boolean isWriteOfSigningState() {
    return operation.equals("write")
        && AtomicFile.parentOf(file.toAbsolutePath()).endsWith("signing")
        && (file.toString().endsWith(".state") || !reason.contains(FreeSpaceCheck.NO_SPACE));
  }

  /** Returns whether the file could not even be opened, for a reason that says nothing about it. */
  public boolean isRefusedOpening() {
    return getCause() instanceof FileSystemException
        && !(getCause() instanceof NoSuchFileException)
        && !(operation.equals("open") && Files.isDirectory(file));
  }

  /** Returns the reason, without the operation and the file name. */
  public String reason() {
    return reason;
  }

  public Path file() {
    return file;
  }

  @Override
  public PublicText kind() {
    if (reason.contains(FreeSpaceCheck.NO_SPACE)) {
      return PublicText.of("a full disk");
    }
    return getCause() instanceof AccessDeniedException
        ? PublicText.of("a file that the node may not access")
        : PublicText.of("a failed disk operation");
  }

  @Override
  public int exitCode() {
    return mayHaveLostWrites() ? ExitCode.SAFETY_STOP : ExitCode.NOT_READY;
  }
}
