package org.alphadelta.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Starts and stops the processes of a test network, and records each in a file as soon as it
 * starts. Processes are stopped only by their process id. A shutdown hook may call this class from
 * another thread.
 */
public final class Processes implements AutoCloseable {
  /**
   * How long a process may take to exit after SIGTERM before it is killed. The value matches
   * TimeoutStopSec in deploy/adn.service.
   */
  public static final Duration PATIENCE = Duration.ofSeconds(90);

  private static final int LOG_TAIL_BYTES = 64 * 1024;
  private static final String STACK_TRACE = "node.failed |";
  private static final Duration POLL = Duration.ofMillis(10);

  private final Optional<Path> file;
  private final Map<String, String> environment;
  private final Map<String, Process> newest = new LinkedHashMap<>();
  private final Map<String, StartedProcess> started = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> variables = new HashMap<>();
  private final Signals signals = new Signals();
  private boolean closed;

  /** Creates an instance that writes no file. */
  Processes() {
    this.file = Optional.empty();
    this.environment = OperatorCommands.withoutNodeVariables(System.getenv());
  }

  /**
   * Creates an instance that has not started any process yet.
   *
   * @param file the file in which the started processes are recorded
   * @param earlier processes that an earlier command started; they remain listed in {@code file}
   */
  public Processes(Path file, Map<String, String> environment, List<StartedProcess> earlier) {
    this.file = Optional.of(file);
    earlier.forEach(one -> started.put(one.name(), one));
    this.environment = Map.copyOf(environment);
  }

  /** Sets additional environment variables for all later starts under a name. */
  public synchronized void setVariables(String name, Map<String, String> more) {
    variables.put(name, more);
  }

  /** Starts a process whose output is appended to a log file. */
  public synchronized Process start(String name, List<String> command, Path log) {
    if (closed) {
      throw new MissionFailed("cannot start a process while the run is shutting down");
    }
    if (pid(name).isPresent()) {
      throw new IllegalStateException(name + " is already running");
    }
    Map<String, String> all = new HashMap<>(environment);
    all.putAll(variables.getOrDefault(name, Map.of()));
    Process process = Launch.start(command, all, log);
    newest.put(name, process);
    signals.killWhenRunnerDies(process);
    started.put(name, StartedProcess.of(name, process.toHandle()));
    writeProcessFile();
    return process;
  }

  /** Suspends a process with SIGSTOP, or lets it continue. */
  public void freeze(Process process, boolean frozen) {
    signals.freeze(process, frozen);
  }

  /** Returns the last process that was started under a name. It may have exited. */
  synchronized Optional<Process> newest(String name) {
    return Optional.ofNullable(newest.get(name));
  }

  public synchronized List<String> names() {
    return List.copyOf(newest.keySet());
  }

  public Optional<Long> pid(String name) {
    return newest(name).filter(Process::isAlive).map(Process::pid);
  }

  /** Kills a process and waits until it is gone. */
  public void kill(String name) {
    newest(name).ifPresent(process -> awaitExit(process.destroyForcibly(), PATIENCE));
  }

  /**
   * Stops processes as {@link #terminateOrKill} does, even frozen ones. Their exit codes are then
   * known.
   */
  void stop(List<String> names) {
    List<Process> some =
        names.stream().flatMap(name -> newest(name).stream()).filter(Process::isAlive).toList();
    some.forEach(process -> freeze(process, false));
    terminateOrKill(some.stream().map(Process::toHandle).toList(), PATIENCE);
    some.forEach(process -> awaitExit(process, PATIENCE));
  }

  /** Stops all processes and refuses further starts. A second caller waits for the first. */
  @Override
  public synchronized void close() {
    if (!closed) {
      closed = true;
      stop(names());
      signals.close();
      started.keySet().removeAll(newest.keySet());
      writeProcessFile();
    }
  }

  /** Leaves the processes running until {@code adn testnet stop}. */
  public synchronized void leaveRunning() {
    closed = true;
    signals.close();
    newest.clear();
  }

  /** Returns a node's reason for stopping, or else the last line of its log. */
  public static String readExitReason(Path log) {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(Math.max(0, Files.size(log) - LOG_TAIL_BYTES));
      List<String> lines =
          new String(in.readAllBytes(), StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank() && !line.contains(STACK_TRACE))
              .toList()
              .reversed();
      return Stream.concat(
              lines.stream()
                  .takeWhile(line -> !line.contains("node.starting"))
                  .filter(line -> line.contains("node.failed")),
              lines.stream())
          .findFirst()
          .orElse("its log is empty");
    } catch (IOException e) {
      return "see " + log;
    }
  }

  private void writeProcessFile() {
    try {
      if (file.isPresent()) {
        StartedProcess.write(file.get(), List.copyOf(started.values()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Sends SIGTERM and waits. Kills the processes that do not exit in time, with their descendants,
   * and returns them.
   */
  public static List<ProcessHandle> terminateOrKill(
      List<ProcessHandle> handles, Duration patience) {
    handles.forEach(ProcessHandle::destroy);
    BooleanSupplier gone = () -> handles.stream().noneMatch(ProcessHandle::isAlive);
    Waiting.until(patience, POLL, gone);
    List<ProcessHandle> stubborn = handles.stream().filter(ProcessHandle::isAlive).toList();
    List<ProcessHandle> children = stubborn.stream().flatMap(ProcessHandle::descendants).toList();
    stubborn.forEach(ProcessHandle::destroyForcibly);
    children.forEach(ProcessHandle::destroyForcibly);
    Waiting.until(patience, POLL, gone);
    return stubborn;
  }

  /**
   * Returns whether a process exits in time. An interrupt is kept for later. {@link Process#onExit}
   * would need a free thread of the common pool.
   */
  static boolean awaitExit(Process process, Duration patience) {
    try {
      return process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      boolean exited = awaitExit(process, patience);
      Thread.currentThread().interrupt();
      return exited;
    }
  }
}
