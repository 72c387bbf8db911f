package org.alphadelta.operator.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.alphadelta.core.crypto.HomeOwner;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;

/**
 * A temporary directory for a command's intermediate files. Closing it deletes it with its content.
 */
public record ScratchFolder(Path path) implements AutoCloseable {
  /** Longer than any command uses its folder. */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  /**
   * Creates a temporary directory on the file system of {@code directory}, so that files can be
   * moved there. It is in the nearest folder that exists, which may be a mount point, so that a
   * failed command leaves no parent folders behind.
   */
  public static ScratchFolder createOnDiskOf(Path directory) throws IOException {
    HomeOwner.requireMayWrite(directory);
    Path folder = directory.toAbsolutePath();
    while (!Files.isDirectory(folder)) {
      folder = Objects.requireNonNull(folder.getParent());
    }
    return new ScratchFolder(Files.createTempDirectory(folder, ".adn"));
  }

  /**
   * Creates a temporary directory in {@code parent} if this user may write there, and otherwise in
   * the system's. It is also deleted if the command is interrupted.
   */
  public static ScratchFolder createPreferablyIn(Path parent) throws IOException {
    if (!Files.isWritable(parent) || !HomeOwner.mayWrite(parent)) {
      return createUntilExit();
    }
    deleteAbandonedIn(parent);
    return deleteAtExit(Files.createTempDirectory(parent, ".adn"));
  }

  /**
   * Deletes the folders that killed commands have left. Their hard links would keep files on the
   * disk that the node has deleted.
   */
  public static void deleteAbandonedIn(Path parent) {
    long before = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
    FileDisk disk = new FileDisk();
    disk.list(parent, name -> name.matches("\\.adn[0-9]+")).stream()
        .map(parent::resolve)
        .filter(folder -> folder.toFile().lastModified() < before)
        .forEach(folder -> new FileTree(disk, folder).delete());
  }

  /** Creates a directory in the system's temporary one. It is deleted when the process exits. */
  public static ScratchFolder createUntilExit() throws IOException {
    return deleteAtExit(Files.createTempDirectory("adn"));
  }

  private static ScratchFolder deleteAtExit(Path path) {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> new FileTree(new FileDisk(), path).delete()));
    return new ScratchFolder(path);
  }

  @Override
  public void close() throws IOException {
    try (Stream<Path> files = Files.walk(path)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
