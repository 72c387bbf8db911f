package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A temporary directory for a command's intermediate files. Closing it deletes it with its content.
 */
public record ScratchFolder(Path path) implements AutoCloseable {
  static ScratchFolder beside(Path directory) throws IOException {
    Path parent = Objects.requireNonNullElse(directory.toAbsolutePath().getParent(), directory);
    Files.createDirectories(parent);
    return new ScratchFolder(Files.createTempDirectory(parent, ".adn"));
  }

  /**
   * Creates a temporary directory on the file system of {@code directory}, so that files can be
   * moved there. If {@code directory} exists, it may be a mount point, so the temporary directory
   * is created inside it.
   */
  public static ScratchFolder onTheDiskOf(Path directory) throws IOException {
    return Files.isDirectory(directory)
        ? new ScratchFolder(Files.createTempDirectory(directory, ".adn"))
        : beside(directory);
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
