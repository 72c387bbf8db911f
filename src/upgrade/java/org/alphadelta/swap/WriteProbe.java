package org.alphadelta.swap;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.DiskFile;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Writes a file in every folder that an upgrade will write, and deletes it again: only that shows
 * that the upgrade may write there, and that the disk has room for the new genesis.
 *
 * @param name of the files; no reader of these folders looks at one that ends with .new
 */
record WriteProbe(Disk disk, HomeLayout home, String name) {
  /** Of a running node, and of the command, which may run beside it. */
  static final String OF_NODE = "preflight.new";

  static final String OF_COMMAND = "preflight-command.new";

  private static final int PART_BYTES = 256 * 1024;

  /**
   * Throws a {@link DiskFailure} that names the folder.
   *
   * @param genesisBytes size of the new genesis
   */
  void run(long genesisBytes) {
    for (Path folder : folders()) {
      if (disk.exists(folder)) {
        write(folder.resolve(name), folder.equals(home.chains()) ? genesisBytes : 1);
      }
    }
  }

  /** Deletes what a preflight left that did not come to its end. */
  void clear() {
    folders().forEach(folder -> disk.delete(folder.resolve(name)));
  }

  private List<Path> folders() {
    return List.of(
        home.home(), home.chains(), home.signing(), home.certificates(), home.parameters());
  }

  private void write(Path probe, long bytes) {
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
