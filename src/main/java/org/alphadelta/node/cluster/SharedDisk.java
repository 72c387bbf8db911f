package org.alphadelta.node.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;

/**
 * The disk of the machine that signs for a clustered validator. Signing states, consensus logs,
 * certificates and the journal anchor (its newest record hashes) are written to the database first
 * and then to the local file, so the local copy is never ahead. All other files are local only.
 */
public final class SharedDisk implements Disk {
  static final String LOG = "consensus.log";
  static final String SIGN_STATE = ".state";
  private static final int LIMIT = Integer.MAX_VALUE - 64;

  private final Disk local;
  private final HomeLayout home;
  private final SharedStore files;

  SharedDisk(Disk local, HomeLayout home, SharedStore files) {
    this.local = local;
    this.home = home;
    this.files = files;
  }

  /**
   * Returns whether a file is one that a clustered validator keeps in its database: a file in
   * {@code signing/} or a consensus log.
   */
  static boolean isShared(HomeLayout home, Path path) {
    String name = String.valueOf(path.getFileName());
    return !AtomicFile.isTemporaryName(name)
        && (path.startsWith(home.signing()) || path.startsWith(home.chains()) && name.equals(LOG));
  }

  /**
   * Returns the position of a signing state's last signature as sortable text, or empty for other
   * files.
   */
  static Optional<String> readSignedPosition(Path path, DiskFile file) {
    if (!path.toString().endsWith(SIGN_STATE)) {
      return Optional.empty();
    }
    return Optional.of(PositionText.of(FileSignState.read(path, file)));
  }

  @Override
  public DiskFile open(Path file) {
    return isShared(home, file)
        ? new SharedFile(file, local.open(file), change -> writeToDatabase(file, change))
        : local.open(file);
  }

  /** Creates or replaces a shared file in the database. */
  void replaceInDatabase(Path file, Bytes content, Optional<String> position) {
    writeToDatabase(file, SharedStore.Change.ofWholeFile(content, position));
  }

  private void writeToDatabase(Path file, SharedStore.Change change) {
    FileKey key =
        FileKey.of(home, file)
            .orElseThrow(() -> new DiskFailure("write", file, "a cluster shares no such file"));
    try {
      files.write(key, change, () -> local.read(file, LIMIT).orElseThrow());
    } catch (SeatLost lost) {
      throw new DiskFailure("write", file, new IOException(lost.getMessage(), lost));
    }
  }

  @Override
  public DiskFile create(Path file) {
    if (isShared(home, file)) {
      throw new DiskFailure(
          "create", file, "a shared file must be written under a temporary name and then renamed");
    }
    return local.create(file);
  }

  @Override
  public void rename(Path from, Path to) {
    if (isShared(home, from)) {
      throw new DiskFailure("rename", from, "a shared file cannot be renamed");
    }
    if (isShared(home, to)) {
      Bytes content = local.read(from, LIMIT).orElseThrow();
      try (DiskFile written = local.open(from)) {
        replaceInDatabase(to, content, readSignedPosition(to, written));
      }
    }
    local.rename(from, to);
  }

  @Override
  public void delete(Path file) {
    if (isShared(home, file)) {
      throw new DiskFailure("delete", file, "a shared file cannot be deleted");
    }
    local.delete(file);
  }

  @Override
  public boolean exists(Path path) {
    return local.exists(path);
  }

  @Override
  public List<String> list(Path directory) {
    return local.list(directory);
  }

  @Override
  public List<String> list(Path directory, Predicate<String> wanted) {
    return local.list(directory, wanted);
  }

  @Override
  public void mkdirs(Path directory) {
    local.mkdirs(directory);
  }

  @Override
  public void syncDirectory(Path directory) {
    local.syncDirectory(directory);
  }
}
