package org.alphadelta;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.harness.Directories;

/**
 * Turns directories into real mount points or links, and keeps their content. Mounting needs root,
 * and skips the test without it. Closing unmounts everything.
 */
public final class TestVolumes implements AutoCloseable {
  private final Deque<Path> mounted = new ArrayDeque<>();

  /** Mounts a new volume with these tmpfs options. It has a {@code lost+found}, like ext4. */
  public Path mount(Path directory, String options) throws IOException {
    Path aside = directory.resolveSibling(directory.getFileName() + ".aside");
    Files.move(Files.createDirectories(directory), aside);
    Files.createDirectory(directory);
    mountAt(directory, "-t", "tmpfs", "-o", options, "tmpfs");
    try (Stream<Path> entries = Files.list(aside)) {
      entries.forEach(entry -> Directories.copy(entry, directory.resolve(entry.getFileName())));
    }
    Directories.delete(aside);
    Directories.adoptHomesIn(directory);
    Files.createFile(Files.createDirectory(directory.resolve("lost+found")).resolve("#12"));
    return directory;
  }

  /** Mounts a file or directory on itself, as container runtimes mount one from the host. */
  public Path bind(Path path, String options) {
    mountAt(path, "--bind", "-o", options, path.toString());
    return path;
  }

  /** Makes a mounted volume appear at a second place, until {@link #unmount}. */
  public void bind(Path volume, Path at) {
    mountAt(at, "--bind", volume.toString());
  }

  /** Takes a volume away. Files that are open on it go on working. */
  public void unmount(Path at) {
    mounted.remove(at);
    succeeds(List.of("umount", "-l", at.toString()));
  }

  /** Moves a file or directory to {@code target}, and leaves a relative link in its place. */
  public static Path link(Path path, Path target) throws IOException {
    Files.createDirectories(target.getParent());
    Files.move(Files.exists(path) ? path : Files.createDirectories(path), target);
    return Files.createSymbolicLink(
        path, path.getParent().toRealPath().relativize(target.toRealPath()));
  }

  private void mountAt(Path at, String... arguments) {
    List<String> command =
        Stream.of(List.of("mount"), List.of(arguments), List.of(at.toString()))
            .flatMap(List::stream)
            .toList();
    assumeTrue(succeeds(command), "mounting a volume needs root");
    mounted.push(at);
  }

  private static boolean succeeds(List<String> command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getInputStream().readAllBytes();
      return process.onExit().join().exitValue() == 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    while (!mounted.isEmpty()) {
      unmount(mounted.getFirst());
    }
  }
}
