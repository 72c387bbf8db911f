package org.alphadelta.storage.conversion;

import java.nio.file.Path;
import java.util.List;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;

/**
 * Replaces the folders in which a signer up to 0.4.0 kept one file for each permission. Only the
 * package {@code signer} can decode those files, so it supplies the two actions.
 */
public final class PermissionFolders implements Step {
  public static final String REQUESTS = "requests";
  public static final String APPROVED = "approved";
  public static final String USED = "used";
  public static final String SIGNED = "signed";
  public static final String REMEMBERED = "remembered";

  private static final List<String> FOLDERS =
      List.of(REQUESTS, APPROVED, USED, "dismissed", SIGNED, REMEMBERED);

  private final HomeLayout home;
  private final Runnable checkState;
  private final Runnable writeState;

  /**
   * @param checkState throws {@link StoreDamage} if the state cannot be read. It changes no file.
   * @param writeState builds the signer's file of state from these folders, unless it exists.
   *     Afterwards, the file is durable, and the directory has no origin of a signing state.
   */
  PermissionFolders(HomeLayout home, Runnable checkState, Runnable writeState) {
    this.home = home;
    this.checkState = checkState;
    this.writeState = writeState;
  }

  @Override
  public Path folder() {
    return home.signing();
  }

  /** A signer that was never asked for a permission has none of the folders. */
  @Override
  public boolean isDue() {
    return isOpenToEarlierRelease()
        || FOLDERS.stream().map(home.root()::resolve).anyMatch(FileStatus::exists);
  }

  private boolean isOpenToEarlierRelease() {
    return new FormatFile(home).requireReadable() < FormatFile.SIGNER;
  }

  /** The file is no larger than any later write of the signer, whose volume may be small. */
  @Override
  public long measureBytesToWrite(Progress progress) {
    return 0;
  }

  @Override
  public void check(Progress progress) {
    if (FileStatus.exists(home.validatorState())
        && isOpenToEarlierRelease()
        && FileStatus.exists(home.signingOriginFile())) {
      throw new StoreDamage(
          home.validatorState(),
          0,
          "an earlier version of adn may have signed since this file was written; move it away, and run 'adn signer recover'");
    }
    checkState.run();
  }

  @Override
  public void run(Disk disk, Progress progress) {
    writeState.run();
    FOLDERS.forEach(folder -> new FileTree(disk, home.root().resolve(folder)).delete());
  }
}
