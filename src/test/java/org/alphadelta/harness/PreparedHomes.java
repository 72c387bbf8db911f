package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.alphadelta.harness.simulator.Simulation;

/**
 * Directories that take time to create, such as the home of a node that has run. Each is prepared
 * once per JVM, and every test gets a copy.
 */
public final class PreparedHomes {
  private static final Map<String, FutureTask<Path>> PREPARED = new ConcurrentHashMap<>();

  private PreparedHomes() {}

  /**
   * Copies the directory of this name to {@code target}. The first caller fills it with {@code
   * prepare}, while other callers wait.
   */
  public static void copy(String name, Consumer<Path> prepare, Path target) {
    if (Simulation.isActive()) {
      // A seed must give the same run, whichever tests came before.
      prepare.accept(target);
      return;
    }
    FutureTask<Path> task =
        PREPARED.computeIfAbsent(name, key -> new FutureTask<>(() -> create(prepare)));
    task.run();
    try {
      Directories.copy(task.get(), target);
    } catch (ExecutionException | InterruptedException e) {
      throw new IllegalStateException("cannot prepare '" + name + "'", e);
    }
  }

  private static Path create(Consumer<Path> prepare) throws IOException {
    Path directory = Files.createTempDirectory("adn-prepared");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> Directories.delete(directory)));
    prepare.accept(directory);
    return directory;
  }
}
