package org.alphadelta.app;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.alphadelta.Records;
import org.alphadelta.cli.Shell;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileDisk;

/**
 * Runs {@code adn start} on a disk whose syncs can be made to fail. To fail the syncs of a file or
 * directory, create a file of the same name in the directory that the property {@link #TRIGGERS}
 * names. If {@link #HOLD} is there too, such a sync renames it to {@link #HELD}, and fails only
 * once that is deleted.
 */
public final class NodeOnAFailingDisk {
  public static final String TRIGGERS = "adn.test.failing";
  public static final String HOLD = "hold";
  public static final String HELD = "held";

  private NodeOnAFailingDisk() {}

  public static void main(String[] arguments) {
    Path triggers = Path.of(System.getProperty(TRIGGERS, ""));
    Disk disk = InterceptedDisk.of(new FileDisk(), (what, file) -> fail(what, file, triggers));
    System.exit(
        Main.node(
                Main.context(Shell.ofProcess()), Records.with(NodeWiring.standard(), "disk", disk))
            .execute(arguments));
  }

  private static void fail(String operation, Path file, Path triggers) {
    if (!operation.equals("sync")) {
      return;
    }
    for (Path part : file) {
      if (Files.exists(triggers.resolve(part.toString()))) {
        File held = triggers.resolve(HELD).toFile();
        var unused = triggers.resolve(HOLD).toFile().renameTo(held);
        while (held.exists()) {
          Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(50));
        }
        throw new DiskFailure(operation, file, "Input/output error");
      }
    }
  }
}
