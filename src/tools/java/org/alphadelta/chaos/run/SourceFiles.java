package org.alphadelta.chaos.run;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/**
 * Compiles the Java source files that {@code --with} names, once for a command. Its workers and
 * nodes then load the classes like any other directory.
 *
 * <p>The compiler is the program {@code javac}, because the runtime of adn's packages has none.
 */
final class SourceFiles {
  private static final int PATIENCE_MINUTES = 5;
  private static final int MAX_ERRORS = 10;

  private SourceFiles() {}

  /**
   * Returns these paths, with a directory of classes in place of the source files. The directory is
   * deleted when this process ends.
   *
   * @throws OperatorError with exit code 2 if there is no compiler, or with the compiler's errors
   */
  static List<Path> compileAmong(List<Path> paths) {
    Stream<String> jdks =
        Stream.concat(
            Stream.of(System.getProperty("java.home")),
            Stream.ofNullable(System.getenv("JAVA_HOME")));
    Stream<String> onPath =
        Stream.ofNullable(System.getenv("PATH"))
            .flatMap(path -> Arrays.stream(path.split(File.pathSeparator, -1)));
    return compileAmong(
        paths, Stream.concat(jdks.map(jdk -> jdk + "/bin"), onPath).map(Path::of).toList());
  }

  /** Takes the compiler from the first of {@code folders} that has one. */
  static List<Path> compileAmong(List<Path> paths, List<Path> folders) {
    List<Path> sources =
        paths.stream()
            .filter(path -> path.toString().endsWith(".java") && Files.isRegularFile(path))
            .toList();
    if (sources.isEmpty()) {
      return paths;
    }
    Optional<Path> javac =
        folders.stream()
            .filter(Path::isAbsolute)
            .map(folder -> folder.resolve("javac"))
            .filter(Files::isExecutable)
            .findFirst();
    if (javac.isEmpty()) {
      throw OperatorError.usage(
          "Cannot compile %s, because there is no javac. Install a JDK 25 or newer, and set JAVA_HOME to it."
              .formatted(sources.getFirst()));
    }
    List<Path> jars = paths.stream().filter(path -> !sources.contains(path)).toList();
    try {
      Path classes = Files.createTempDirectory("adn-classes-");
      try {
        compileSources(
            javac.get(), sources, jars.stream().map(Extensions::jarOf).toList(), classes);
      } finally {
        // This happens after the shutdown hooks, in which an interrupted run still loads classes.
        try (Stream<Path> files = Files.walk(classes)) {
          files.forEach(file -> file.toFile().deleteOnExit());
        }
      }
      return Stream.concat(Stream.of(classes), jars.stream()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void compileSources(Path javac, List<Path> sources, List<Path> jars, Path classes)
      throws IOException {
    String classPath =
        Stream.concat(
                Stream.of(System.getProperty("java.class.path")), jars.stream().map(Path::toString))
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command = new ArrayList<>(List.of(javac.toString(), "-J-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("--release", "25", "-encoding", "UTF-8", "-proc:none", "-nowarn"));
    command.addAll(
        List.of(
            "-Xmaxerrs", String.valueOf(MAX_ERRORS), "-cp", classPath, "-d", classes.toString()));
    sources.forEach(source -> command.add(source.toString()));
    Path log = classes.resolve("javac.log");
    Process process =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    process.onExit().completeOnTimeout(process, PATIENCE_MINUTES, TimeUnit.MINUTES).join();
    if (process.isAlive()) {
      process.destroyForcibly();
      throw new OperatorError(
          ExitCode.CANNOT_TELL,
          "%s has not finished in %s minutes. Try again when the machine is less busy."
              .formatted(javac, PATIENCE_MINUTES));
    }
    List<String> output =
        new String(Files.readAllBytes(log), StandardCharsets.UTF_8).lines().toList();
    // The compiler exits with 1 for errors in the sources, and with more if it cannot work at all.
    if (process.exitValue() == 1) {
      throw new OperatorError(ExitCode.USAGE, output);
    } else if (process.exitValue() != 0) {
      throw OperatorError.usage(
          "%s cannot compile for Java 25 (%s). Set JAVA_HOME to a JDK 25 or newer."
              .formatted(
                  javac, output.stream().findFirst().orElse("exit code " + process.exitValue())));
    }
  }
}
