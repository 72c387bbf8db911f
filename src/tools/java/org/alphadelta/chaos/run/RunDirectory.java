package org.alphadelta.chaos.run;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.report.Report;
import org.alphadelta.core.OperatorError;

/** The files that one run leaves behind. The path is absolute. */
public record RunDirectory(Path path) {
  /** The directory, below the current one, that holds the runs without {@code --out}. */
  private static final Path RUNS = Path.of("adn-chaos");

  public RunDirectory {
    path = path.toAbsolutePath().normalize();
  }

  /**
   * Creates a directory, or accepts an empty one.
   *
   * @throws OperatorError if the path holds anything
   */
  public static RunDirectory create(Path path) throws IOException {
    if (Files.exists(path) && !isEmptyDirectory(path)) {
      throw OperatorError.usage(
          path + " exists, and a run overwrites nothing. Give a new or empty directory.");
    }
    return new RunDirectory(Files.createDirectories(path));
  }

  /** Creates the directory that the user has given, or else a numbered one with this name. */
  public static RunDirectory create(Optional<Path> given, String name) throws IOException {
    return given.isPresent() ? create(given.get()) : createNumbered(name);
  }

  private static boolean isEmptyDirectory(Path path) throws IOException {
    if (!Files.isDirectory(path)) {
      return false;
    }
    try (Stream<Path> files = Files.list(path)) {
      return files.findAny().isEmpty();
    }
  }

  /**
   * Creates {@code adn-chaos/NAME-1}, or the next free number. If the current directory is
   * read-only, creates a temporary directory.
   */
  public static RunDirectory createNumbered(String name) throws IOException {
    if (!Files.isWritable(Files.exists(RUNS) ? RUNS : Path.of("."))) {
      return new RunDirectory(Files.createTempDirectory("adn-chaos-"));
    }
    Files.createDirectories(RUNS);
    for (int number = 1; ; number++) {
      try {
        return new RunDirectory(Files.createDirectory(RUNS.resolve(name + "-" + number)));
      } catch (FileAlreadyExistsException taken) {
        continue;
      }
    }
  }

  /** Returns the first of {@code SERIES-1}, {@code SERIES-2} and so on that does not exist. */
  static RunDirectory nextUnused(Path series) {
    Stream<Path> all = Stream.iterate(1, n -> n + 1).map(n -> Path.of(series + "-" + n));
    return new RunDirectory(all.dropWhile(Files::exists).findFirst().orElseThrow());
  }

  public Path scenario() {
    return path.resolve("scenario.conf");
  }

  public Path history() {
    return path.resolve("history.jsonl");
  }

  public Path result() {
    return path.resolve("result.json");
  }

  public Path junit() {
    return path.resolve("junit.xml");
  }

  public Path report() {
    return path.resolve(Report.PAGE);
  }

  /** Returns the file for the smallest scenario that fails in the same way. */
  public Path smallest() {
    return path.resolve("smallest.conf");
  }

  /** Returns the command line that replays this run. */
  public String replayCommand(List<Path> jars) {
    return ShellLine.chaos(List.of("replay", path.toString()), jars);
  }
}
