package org.alphadelta.app;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.alphadelta.cli.Typed;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.simulator.SimulatedProcess;

/** Runs adn commands, either in this JVM or as processes of the built jar. */
public final class Adn {
  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final String MAIN = "org.alphadelta.app.Main";

  private Adn() {}

  /** The exit code and output of a finished command. */
  public record Outcome(int exitCode, String out, String err) {
    public List<String> complaints() {
      return err.lines()
          .filter(line -> line.startsWith("adn: ") || line.contains(" node.failed "))
          .toList();
    }
  }

  /**
   * Runs a command in this JVM, which is much faster than a process. Use it for {@code adn start}
   * only if the start is expected to be refused.
   */
  public static Outcome run(String... arguments) {
    Typed typed = new Typed();
    int exitCode = Main.run(typed.shell(), arguments);
    return new Outcome(exitCode, typed.out(), typed.err());
  }

  /** Runs a command as a process and waits for it to exit. */
  public static Outcome process(String... arguments) {
    return process(Optional.empty(), arguments);
  }

  /** Runs a command as a process, with the directory {@code front} first on its class path. */
  public static Outcome process(Optional<Path> front, String... arguments) {
    return run(
        front.isEmpty()
            ? Launch.ofBuiltJar().adn(List.of(arguments), false)
            : ofTests(front, MAIN, List.of(), List.of(arguments)),
        arguments);
  }

  /**
   * Runs a command in its own pseudo-terminal. The terminal's output is returned in {@code out}.
   */
  public static Outcome onTerminal(String... arguments) {
    String typed =
        Launch.ofBuiltJar().adn(List.of(arguments), false).stream()
            .map(word -> "'" + word + "'")
            .collect(Collectors.joining(" "));
    return run(List.of("script", "-qec", typed, "/dev/null"), arguments);
  }

  /** Runs a command as a process with an additional environment variable, given as NAME=VALUE. */
  public static Outcome processWith(String variable, String... arguments) {
    List<String> command = new ArrayList<>(List.of("env", variable));
    command.addAll(Launch.ofBuiltJar().adn(List.of(arguments), false));
    return run(command, arguments);
  }

  /** Runs a command as a process, at the place of {@code "$@"} in a line for bash. */
  public static Outcome inShell(String line, String... arguments) {
    List<String> command = new ArrayList<>(List.of("bash", "-o", "pipefail", "-c", line, "bash"));
    command.addAll(Launch.ofBuiltJar().adn(List.of(arguments), false));
    return run(command, arguments);
  }

  public static Outcome run(List<String> command, String... arguments) {
    try {
      Path out = Files.createTempFile("adn", ".out");
      Path err = Files.createTempFile("adn", ".err");
      try {
        ProcessBuilder builder =
            new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(out.toFile())
                .redirectError(err.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment());
        Process process = builder.start();
        end(process, arguments);
        return new Outcome(process.exitValue(), Files.readString(out), Files.readString(err));
      } finally {
        Files.delete(out);
        Files.delete(err);
      }
    } catch (IOException e) {
      throw new IllegalStateException("cannot run adn " + List.of(arguments), e);
    }
  }

  private static void end(Process process, String... arguments) {
    try {
      if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException("adn " + List.of(arguments) + " did not end");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at adn " + List.of(arguments), e);
    } finally {
      process.destroyForcibly();
    }
  }

  /** A node process that runs until it is closed. Its output is appended to a log file. */
  public static final class RunningNode implements AutoCloseable {
    private static final Pattern READY =
        Pattern.compile("node\\.listening.*, p2p \\S+:(\\d+), rest (https?://[^\\s\"]+)[\n\"]");

    private final Process process;
    private final Path log;
    private int p2pPort;
    private String rest = "";

    private RunningNode(Process process, Path log) {
      this.process = process;
      this.log = log;
    }

    /** Starts a node and waits until its ports are open. */
    public static RunningNode start(Path home, Path log) {
      return start(Launch.ofBuiltJar().node(home, true), log);
    }

    /**
     * Starts a node like {@link #start(Path, Path)}, but through the given main class and with
     * these system properties.
     */
    public static RunningNode start(
        String main, List<String> properties, Path home, Path log, String... more) {
      List<String> arguments = new ArrayList<>(List.of("start", "--home", home.toString()));
      arguments.addAll(List.of(more));
      return start(ofTests(Optional.empty(), main, properties, arguments), log);
    }

    static RunningNode start(List<String> command, Path log) {
      try {
        Files.writeString(log, "");
        RunningNode node = new RunningNode(Launch.start(command, environment(), log), log);
        node.awaitPorts();
        return node;
      } catch (IOException e) {
        throw new IllegalStateException("cannot start a node by " + command, e);
      }
    }

    private void awaitPorts() {
      try {
        Matcher ready =
            await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(50))
                .failFast(
                    "the node ended", () -> !process.isAlive() && !READY.matcher(log()).find())
                .until(() -> READY.matcher(log()), Matcher::find);
        p2pPort = Integer.parseInt(ready.group(1));
        rest = ready.group(2);
      } catch (RuntimeException e) {
        close();
        throw new IllegalStateException("the node did not open its ports; it said: " + log(), e);
      }
    }

    public String log() {
      try {
        return Files.readString(log);
      } catch (IOException e) {
        throw new IllegalStateException("a log can be read: " + log, e);
      }
    }

    public boolean isAlive() {
      return process.isAlive();
    }

    /** Waits for the node to exit by itself and returns its exit code. */
    public int awaitEnd() {
      Adn.end(process, "start");
      return exitCode();
    }

    /** Returns the exit code. The node must have exited. */
    public int exitCode() {
      return process.exitValue();
    }

    public SimulatedProcess simulated() {
      return (SimulatedProcess) process;
    }

    public long pid() {
      return process.pid();
    }

    /** Kills the process without a graceful shutdown. */
    public void kill() {
      process.destroyForcibly();
    }

    public int p2pPort() {
      return p2pPort;
    }

    /** Returns the base URL of the public port. */
    public String rest() {
      return rest;
    }

    /** Stops the node with SIGTERM, and kills it if it does not exit in time. */
    @Override
    public void close() {
      process.destroy();
      Adn.end(process, "start");
    }
  }

  private static Map<String, String> environment() {
    Map<String, String> environment = new TreeMap<>(System.getenv());
    environment.keySet().removeIf(name -> name.startsWith("ADN_"));
    environment.put("ADN_LOG", "WARN");
    return environment;
  }

  /**
   * Returns the command line for a main class of the tests. The class path is the built jar
   * followed by this process's class path.
   */
  static List<String> ofTests(
      Optional<Path> front, String main, List<String> properties, List<String> arguments) {
    Launch all = Launch.ofBuiltJar().withClassPathSuffix(System.getProperty("java.class.path"));
    List<String> command =
        new ArrayList<>(front.map(all::withClassPathPrefix).orElse(all).adn(arguments, false));
    command.set(command.indexOf(MAIN), main);
    command.addAll(command.indexOf("-cp"), properties);
    return command;
  }
}
