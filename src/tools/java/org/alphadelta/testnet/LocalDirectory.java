package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Processes;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.Volumes;

/** The directory of {@code adn testnet up}, locked against a second such command. */
record LocalDirectory(MissionDirectory run, HomeLock lock) implements AutoCloseable {
  /** Only a directory with this file is ever emptied. */
  private static final String MARKER = "created-by-testnet-up";

  /** Creates or locks the directory. Fails with exit code 2 if it is in use or somebody else's. */
  static LocalDirectory createAndLock(MissionDirectory run) throws IOException {
    Path root = run.root();
    if (Files.isSymbolicLink(root)) {
      throw OperatorError.usage(root + " is a link. Choose another --dir.");
    }
    if (!Files.exists(root.resolve(MARKER))) {
      requireNotNested(root);
      HomeFiles.requireAbsentOrEmpty(root);
      Files.write(Files.createDirectories(root).resolve(MARKER), new byte[0]);
    }
    if (HomeLock.tryAcquire(new HomeLayout(root)) instanceof HomeLock.Taken(HomeLock taken)) {
      return new LocalDirectory(run, taken);
    }
    throw OperatorError.usage("Another command is working in " + root + ". Wait until it ends.");
  }

  /** A reset of an enclosing network would delete this one while it runs. */
  private static void requireNotNested(Path root) throws IOException {
    for (Path above = Volumes.nearestExisting(root).toRealPath();
        above != null;
        above = above.getParent()) {
      if (Files.exists(above.resolve(MARKER))) {
        throw OperatorError.usage(
            "%s is itself a local network. To use it, give --dir %s."
                .formatted(above, above.getParent()));
      }
    }
  }

  /** Stops the nodes that {@code adn testnet up} has started here. */
  void stopNodes() throws IOException {
    Processes.terminateOrKill(
        run.listLiveProcesses().stream().flatMap(one -> one.findAlive().stream()).toList(),
        Processes.PATIENCE);
  }

  /** Deletes the stopped network. Fails with exit code 2 if a node was started by hand. */
  void deleteNetwork() throws IOException {
    List<Path> entries;
    try (Stream<Path> all = Files.list(run.root())) {
      entries = all.filter(entry -> !entry.endsWith(MARKER) && !entry.endsWith("lock")).toList();
    }
    for (Path entry : entries) {
      HomeLock.findHolder(new HomeLayout(entry))
          .ifPresent(
              use -> {
                throw OperatorError.of(ExitCode.USAGE, use);
              });
    }
    Files.deleteIfExists(run.root().resolve(LocalNetwork.FILE));
    entries.forEach(Directories::delete);
  }

  @Override
  public void close() {
    lock.close();
  }
}
