package org.alphadelta.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.alphadelta.Records;
import org.alphadelta.app.Main;
import org.alphadelta.app.NodeWiring;
import org.alphadelta.cli.Shell;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;

/**
 * Runs {@code adn start} in the simulator, and lets a test act before each disk operation and at
 * each sync.
 */
final class FaultyNode {
  static final String SYNC = "sync";

  private static final Set<String> CHANGES =
      Set.of("create", "write", "append", "truncate", "mkdirs", "rename", "delete");

  /** The disk of the next process. Simulated processes share their static fields. */
  private static Disk disk = new FileDisk();

  private FaultyNode() {}

  /**
   * Starts a node. The hook gets the name of each change and its path, and may throw {@link
   * DiskFailure} or halt the process.
   */
  static void start(LiveNetwork network, LiveMember node, BiConsumer<String, Path> hook) {
    disk =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (CHANGES.contains(operation)) {
                hook.accept(operation, path);
              }
            });
    network.start(node, FaultyNode.class, List.of());
    network
        .simulated(node)
        .setSyncListener(
            path -> {
              try {
                hook.accept(SYNC, path);
              } catch (DiskFailure failure) {
                throw new IOException("Input/output error", failure);
              }
            });
  }

  public static void main(String[] arguments) {
    System.exit(
        Main.node(
                Main.context(Shell.ofProcess()), Records.with(NodeWiring.standard(), "disk", disk))
            .execute(arguments));
  }
}
