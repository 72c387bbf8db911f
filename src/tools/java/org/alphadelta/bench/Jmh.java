package org.alphadelta.bench;

import static org.alphadelta.harness.Terminal.words;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.openjdk.jmh.generators.core.BenchmarkGenerator;
import org.openjdk.jmh.generators.core.FileSystemDestination;
import org.openjdk.jmh.generators.reflection.RFGeneratorSource;

/**
 * Generates the JMH harness for {@link TimedPart} in a temporary directory and runs it. Because the
 * harness is generated at run time, the build needs no annotation processor and no jar contains
 * generated code.
 */
final class Jmh {
  private static final int ITERATIONS = 5;

  private Jmh() {}

  /**
   * Runs JMH and returns its JSON results. There is one result for each {@link MicroPart}, in
   * nanoseconds per call.
   */
  static JsonNode run(int millis, int forks) throws IOException {
    try (TemporaryFolder temporary = TemporaryFolder.create()) {
      Path folder = temporary.path();
      String classPath = folder + File.pathSeparator + System.getProperty("java.class.path", "");
      tool("javac", words("-proc:none -cp %s %s", classPath, generate(folder)));
      String time = Math.ceilDiv(millis, ITERATIONS) + "ms";
      Path results = folder.resolve("results.json");
      List<String> run = new ArrayList<>();
      run.addAll(words("-XX:+UseSerialGC -Xmx512m -Djmh.ignoreLock=true -cp %s", classPath));
      run.addAll(words("org.openjdk.jmh.Main -bm avgt -tu ns -foe true"));
      run.addAll(words("-wi %s -w %s -i %s -r %s", ITERATIONS, time, ITERATIONS, time));
      run.addAll(words("-f %s -rf json -rff %s", forks, results));
      Stream.of(MicroPart.values())
          .forEach(part -> run.addAll(List.of("-p", "part=" + part.name())));
      tool("java", run);
      return new JsonMapper().readTree(results.toFile());
    }
  }

  /**
   * Generates the Java code with which JMH runs {@link TimedPart}, and returns the paths of the
   * generated source files.
   */
  private static List<String> generate(Path folder) throws IOException {
    RFGeneratorSource source = new RFGeneratorSource();
    source.processClasses(TimedPart.class);
    FileSystemDestination destination = new FileSystemDestination(folder.toFile(), folder.toFile());
    BenchmarkGenerator generator = new BenchmarkGenerator();
    generator.generate(source, destination);
    generator.complete(source, destination);
    if (destination.hasErrors()) {
      throw new IllegalStateException(
          "JMH cannot generate the benchmark: " + destination.getErrors());
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(Path::toString).filter(name -> name.endsWith(".java")).toList();
    }
  }

  /** Runs a program of the current JDK. Its output is only shown if it fails. */
  private static void tool(String name, List<String> arguments) throws IOException {
    List<String> command = new ArrayList<>(arguments);
    command.addFirst(Path.of(System.getProperty("java.home", ""), "bin", name).toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Runtime.getRuntime().addShutdownHook(new Thread(process::destroy, "stop-jmh"));
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.onExit().join().exitValue() != 0) {
      throw new IOException(name + " failed: " + output);
    }
  }
}
