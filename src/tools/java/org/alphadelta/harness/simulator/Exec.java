package org.alphadelta.harness.simulator;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.alphadelta.app.Main;
import org.alphadelta.core.ExitCode;

/**
 * Starts a command line on the simulated machine. {@code java} and the {@code adn} launcher run
 * their main class in a new simulated process. Any other program, such as {@code cp}, really runs
 * to its end while virtual time stands still. One that takes too long is killed, and its standard
 * error says so.
 */
final class Exec {
  private static final long REAL_PROGRAM_SECONDS = 30;
  private static final String KILLED =
      "adn: the simulator killed this program after %s s of real time. Is the machine overloaded?\n"
          .formatted(REAL_PROGRAM_SECONDS);

  private final ProcessBuilder builder;
  private final Deque<String> words;
  private final Map<String, String> environment;

  Exec(ProcessBuilder builder) {
    this.builder = builder;
    this.words = new ArrayDeque<>(builder.command());
    this.environment = new TreeMap<>(builder.environment());
  }

  Process start() throws IOException {
    while (words.getFirst().equals("env") || words.getFirst().matches("\\w+=.*")) {
      parseAssignmentInto(words.remove(), environment);
    }
    OutputStream out = open(builder.redirectOutput());
    OutputStream err = builder.redirectErrorStream() ? out : open(builder.redirectError());
    SimulatedProcess process = Simulation.current().newProcess(environment, out, err);
    SimulatedProcess parent = SimulatedProcess.current();
    parent.computer.ifPresent(own -> own.onProcessForked(parent, process));
    List.of(out, err).forEach(stream -> process.open.put(stream, Path.of("")));
    switch (String.valueOf(Path.of(words.remove()).getFileName())) {
      case "adn" -> process.start(() -> runMain(Main.class.getName()));
      case "java" -> {
        while (words.getFirst().startsWith("-")) {
          String option = words.remove();
          if (option.equals("-cp")) {
            words.remove();
          } else if (option.startsWith("-D")) {
            parseAssignmentInto(option.substring(2), process.properties);
          }
        }
        process.start(() -> runMain(words.remove()));
      }
      default -> runOutsideSimulation(process);
    }
    return process;
  }

  private static void parseAssignmentInto(String assignment, Map<String, String> values) {
    String[] sides = assignment.split("=", 2);
    if (sides.length == 2) {
      values.put(sides[0], sides[1]);
    }
  }

  private static OutputStream open(Redirect target) throws IOException {
    return target.file() == null
        ? Loopback.pipe()
        : new FileOutputStream(target.file(), target.type() == Redirect.Type.APPEND);
  }

  private void runMain(String className) {
    try {
      Method main = Class.forName(className).getMethod("main", String[].class);
      main.setAccessible(true);
      main.invoke(null, (Object) words.toArray(String[]::new));
      ProcessCalls.exit(ExitCode.DONE);
    } catch (ReflectiveOperationException e) {
      SimulatedProcess.current()
          .onUncaughtException(Thread.currentThread(), Objects.requireNonNullElse(e.getCause(), e));
      ProcessCalls.exit(ExitCode.FAILURE);
    }
  }

  private void runOutsideSimulation(SimulatedProcess process) throws IOException {
    Path out = Files.createTempFile("adn", ".out");
    Path err = Files.createTempFile("adn", ".err");
    try {
      int exitCode =
          Simulation.callOutsideSandbox(
              () -> {
                Process real =
                    builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
                real.getOutputStream().close();
                if (!real.waitFor(REAL_PROGRAM_SECONDS, TimeUnit.SECONDS)) {
                  real.destroyForcibly().waitFor();
                  Files.writeString(err, KILLED, StandardOpenOption.APPEND);
                }
                return real.exitValue();
              });
      Files.copy(out, process.output.out());
      Files.copy(err, process.output.err());
      process.halt(exitCode);
    } finally {
      Files.delete(out);
      Files.delete(err);
    }
  }
}
