package org.alphadelta.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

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

  private final Path file;
  private final Map<String, String> environment;
  private final Map<String, Process> running = new LinkedHashMap<>();

  private final Map<String, StartedProcess> started = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> variables = new HashMap<>();
  private final Signals signals = new Signals();
  private boolean closed;

  /**
   * Creates an instance that has not started any process yet.
   *
   * @param file the file in which the started processes are recorded
   * @param earlier processes that an earlier command started; they remain listed in {@code file}
   */
  public Processes(Path file, Map<String, String> environment, List<StartedProcess> earlier) {
    this.file = file;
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
      throw new MissionFailed(name, "cannot start a process while the run is shutting down");
    }
    Process earlier = running.get(name);
    if (earlier != null && earlier.isAlive()) {
      throw new IllegalStateException(name + " is already running as process " + earlier.pid());
    }
    try {
      Map<String, String> all = new HashMap<>(environment);
      all.putAll(variables.getOrDefault(name, Map.of()));
      Process process = Launch.start(command, all, log);
      running.put(name, process);

      started.put(name, StartedProcess.of(name, process.toHandle()));
      signals.started(process);
      var unused = process.onExit().thenRun(() -> exited(process));
      remember();
      return process;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private synchronized void exited(Process process) {
    if (!closed) {
      signals.exited(process);
    }
  }

  /** Suspends a process with SIGSTOP, or lets it continue. */
  public synchronized void freeze(Process process, boolean frozen) {
    signals.freeze(process, frozen);
  }

  public synchronized Optional<Long> pid(String name) {
    return Optional.ofNullable(running.get(name)).filter(Process::isAlive).map(Process::pid);
  }

  /** Kills a process and waits until it is gone. */
  public void kill(String name) {
    take(name).ifPresent(process -> process.destroyForcibly().onExit().join());
  }

  @Override
  public void close() {
    stopAll();
  }

  /**
   * Stops all processes and refuses further starts. Returns the names of those that had to be
   * killed.
   */
  public List<String> stopAll() {
    Map<String, Process> all;
    synchronized (this) {
      if (closed) {
        return List.of();
      }
      closed = true;
      all = new LinkedHashMap<>(running);
      running.clear();
    }
    List<ProcessHandle> killed =
        end(all.values().stream().map(Process::toHandle).toList(), PATIENCE);
    synchronized (this) {
      started.clear();
      try {
        signals.release();
        signals.close();
        remember();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return all.entrySet().stream()
        .filter(e -> killed.contains(e.getValue().toHandle()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Leaves the processes running until {@code adn testnet stop}. */
  public synchronized void leaveRunning() {
    closed = true;
    signals.release();
    running.clear();
  }

  private synchronized Optional<Process> take(String name) {
    return Optional.ofNullable(running.remove(name));
  }

  private void remember() throws IOException {
    StartedProcess.write(file, new ArrayList<>(started.values()));
  }

  /**
   * Sends SIGTERM and waits. Kills the processes that do not exit in time, with their descendants,
   * and returns them.
   */
  public static List<ProcessHandle> end(List<ProcessHandle> handles, Duration patience) {
    handles.forEach(ProcessHandle::destroy);
    CompletableFuture<?> all =
        CompletableFuture.allOf(
            handles.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new));
    if (waited(all, patience)) {
      return List.of();
    }
    List<ProcessHandle> stubborn = handles.stream().filter(ProcessHandle::isAlive).toList();
    List<ProcessHandle> children = stubborn.stream().flatMap(ProcessHandle::descendants).toList();
    stubborn.forEach(ProcessHandle::destroyForcibly);
    children.forEach(ProcessHandle::destroyForcibly);
    waited(all, patience);
    return stubborn;
  }

  private static boolean waited(CompletableFuture<?> all, Duration patience) {
    try {
      all.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot wait for a process", e);
    }
  }
}
