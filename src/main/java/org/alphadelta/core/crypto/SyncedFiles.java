package org.alphadelta.core.crypto;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import java.util.Set;

/**
 * Creates files that are written once and never replaced, such as keys. A file has its mode from
 * the start, so a secret is never readable for others. Everything is durable on return.
 */
public final class SyncedFiles {
  private SyncedFiles() {}

  /**
   * Creates a file. If {@code secret} is set, only its owner can read it.
   *
   * @throws java.nio.file.FileAlreadyExistsException if the file exists
   */
  public static void create(Path file, byte[] content, boolean secret) throws IOException {
    HomeOwner.requireMayWrite(file);
    try (FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            mode(secret ? "rw-------" : "rw-r--r--"))) {
      ByteBuffer bytes = ByteBuffer.wrap(content);
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      channel.force(true);
    }
    syncParentDirectory(file);
  }

  /** Creates a directory that only its owner can access, and any missing parents. */
  public static void createPrivateDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      HomeOwner.requireMayWrite(directory);
      createDirectories(parent(directory));
      Files.createDirectory(directory, mode("rwx------"));
    }
    syncParentDirectory(directory);
  }

  /** Creates a directory and its parents, as far as they are missing. */
  public static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      HomeOwner.requireMayWrite(directory);
      createDirectories(parent(directory));
      syncParentDirectory(Files.createDirectories(directory));
    }
  }

  /** Makes the name of a file or directory durable. */
  public static void syncParentDirectory(Path path) throws IOException {
    sync(parent(path));
  }

  /** Makes the content of a file, or the names in a directory, durable. */
  public static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  /** Returns the attribute that gives a new file a mode such as {@code rw-------}. */
  public static FileAttribute<?> mode(String rights) {
    return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights));
  }

  private static Path parent(Path path) {
    return Objects.requireNonNullElse(path.toAbsolutePath().getParent(), path);
  }
}
