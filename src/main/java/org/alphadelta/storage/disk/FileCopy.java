package org.alphadelta.storage.disk;

import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Links or copies the files of a store or a backup. A copy first checks the {@link Room}, because a
 * node may share the volume, and fails with exit code 12 without it. Nothing is synced.
 */
public final class FileCopy {
  private FileCopy() {}

  /** Makes a hard link. Returns false if that fails, as it does between volumes. */
  public static boolean tryLink(Path file, Path link) {
    try {
      Files.createLink(link, file);
      return true;
    } catch (IOException | UnsupportedOperationException refused) {
      return false;
    }
  }

  /** Links a file that never changes, or else copies it. Replaces {@code to}. */
  public static void linkOrCopy(Path file, Path to) throws IOException {
    if (!tryLink(file, to)) {
      copy(file, to);
    }
  }

  /** Copies a file, and replaces {@code to}. */
  public static void copy(Path file, Path to) throws IOException {
    copyPrefix(file, to, Long.MAX_VALUE);
  }

  /** Like {@link #copy}, for at most {@code limit} bytes. */
  public static void copyPrefix(Path file, Path to, long limit) throws IOException {
    new Room().addRequiredSpace(to, Math.min(limit, Files.size(file))).requireFreeSpace();
    try (InputStream in = ByteStreams.limit(Files.newInputStream(file), limit)) {
      Files.copy(in, to, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
