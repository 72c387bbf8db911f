package org.alphadelta.harness.simulator;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * Simulated processes that lose power together. Their unsynced changes stay at risk after they have
 * exited. The changes of a process on no computer are durable at once, and cost nothing to track.
 */
public final class Computer {
  /** Learns of each sync, on the thread that asks for it. */
  public interface SyncWatcher {
    /** Returns whether the power is about to fail. The process then gets no further. */
    boolean triggersPowerCut(Sync sync);
  }

  /**
   * A sync is reported twice: before it has had any effect, and when it is done.
   *
   * @param command the words that were given to {@link #runInNewProcess}, or none for a plugged-in
   *     process
   */
  public record Sync(Path file, boolean isDone, List<String> command) {}

  final WriteCache cache;

  /** The directories in the system's /tmp, which does not survive a boot. */
  final List<Path> temporary = new ArrayList<>();

  private final Path root;
  private final SyncWatcher watcher;
  private final Map<SimulatedProcess, List<String>> processes = new LinkedHashMap<>();

  /** Only files below the absolute path {@code root} are at risk. Computers may share it. */
  public Computer(Path root, SyncWatcher watcher) {
    this.root = root.normalize();
    this.watcher = watcher;
    this.cache = new WriteCache(this::isAtRisk);
    SimulatedProcess.current().open.put(cache, root);
  }

  private boolean isAtRisk(Path path) {
    return path.normalize().startsWith(root);
  }

  /** Puts a simulated process that has just been started on this computer. */
  public void attachProcess(Process process) {
    attachProcess((SimulatedProcess) process, List.of());
  }

  private void attachProcess(SimulatedProcess process, List<String> command) {
    processes.keySet().removeIf(old -> !old.isAlive());
    processes.put(process, command);
    process.computer = Optional.of(this);
  }

  void onProcessForked(SimulatedProcess parent, SimulatedProcess child) {
    attachProcess(child, processes.getOrDefault(parent, List.of()));
  }

  /**
   * Does the work of a command in a process of its own, which also gets the caller's interrupt.
   * Returns empty if the power has failed meanwhile.
   */
  public <T> Optional<T> runInNewProcess(List<String> command, Supplier<T> work) {
    SimulatedProcess caller = SimulatedProcess.current();
    SimulatedProcess process =
        caller.simulation.newProcess(caller.environment, caller.output.out(), caller.output.err());
    attachProcess(process, command);
    process.uncaughtHandler = (thread, failure) -> caller.simulation.fail(failure);
    List<T> result = new ArrayList<>();
    Thread main =
        process.newThread(
            "main",
            () -> {
              result.add(work.get());
              process.exit(0);
            });
    main.start();
    boolean isInterrupted = false;
    while (process.isAlive()) {
      try {
        process.waitFor();
      } catch (InterruptedException e) {
        isInterrupted = true;
        main.interrupt();
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
    return result.stream().findFirst();
  }

  boolean reportSyncAndCheckPowerCut(SimulatedProcess process, Path file, boolean isDone) {
    return isAtRisk(file)
        && watcher.triggersPowerCut(
            new Sync(file, isDone, processes.getOrDefault(process, List.of())));
  }

  /**
   * Kills all processes, and undoes unsynced changes as the seed decides. The computer has power
   * again at once.
   *
   * @return the paths that have lost a change, each with a phrase that says what it has lost
   */
  public SortedMap<Path, String> cutPower(long seed) {
    processes.keySet().forEach(SimulatedProcess::destroyForcibly);
    try {
      for (Path directory : temporary) {
        WriteCache.deleteTree(directory);
      }
      temporary.clear();
      return cache.loseUnsyncedChanges(root, new SplittableRandom(seed));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
