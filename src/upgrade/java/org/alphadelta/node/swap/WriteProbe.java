package org.alphadelta.node.swap;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Writes and deletes a file in every directory that an upgrade needs. Only a real write proves that
 * the permissions and the disk space are sufficient.
 *
 * @param name the file name; it ends in {@code .new}, so that readers of these directories ignore
 *     it
 */
record WriteProbe(Disk disk, HomeLayout home, String name) {
  /**
   * The name of the test file that a running node writes to check its directories. {@code adn
   * upgrade preflight} uses a different name, because it may run at the same time.
   */
  static final String OF_NODE = "preflight.new";

  static final String OF_COMMAND = "preflight-command.new";

  private static final int PART_BYTES = 256 * 1024;

  /**
   * Writes and deletes a test file in each directory that an upgrade needs.
   *
   * @param genesisBytes the size of the new genesis; the test file in {@code chains/} gets this
   *     size
   * @throws DiskFailure if a write fails
   */
  void run(long genesisBytes) {
    for (Path folder : folders()) {
      if (disk.exists(folder)) {
        writeAndDelete(folder.resolve(name), folder.equals(home.chains()) ? genesisBytes : 1);
      }
    }
  }

  /** Deletes any test files that were left behind when a process was killed during {@link #run}. */
  void deleteLeftovers() {
    folders().forEach(folder -> disk.delete(folder.resolve(name)));
  }

  private List<Path> folders() {
    Stream<Path> always =
        Stream.of(
            home.root(), home.chains(), home.signing(), home.certificates(), home.parameters());
    Stream<Path> apart =
        Stream.of(home.state(), home.archive().root(), home.archive().chains())
            .filter(folder -> Files.isSymbolicLink(folder) || Files.isDirectory(folder));
    return Stream.concat(always, apart).toList();
  }

  private void writeAndDelete(Path probe, long bytes) {
    disk.delete(probe);
    try (DiskFile file = disk.create(probe)) {
      for (long at = 0; at < bytes; at += PART_BYTES) {
        file.write(at, Bytes.of(new byte[(int) Math.min(PART_BYTES, bytes - at)]));
      }
      file.sync();
    } catch (DiskFailure failure) {
      disk.delete(probe);
      throw failure;
    }
    disk.delete(probe);
  }
}
