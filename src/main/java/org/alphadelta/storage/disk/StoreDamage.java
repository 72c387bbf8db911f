package org.alphadelta.storage.disk;

import java.nio.file.Path;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.UnsafeState;

/**
 * Reports that a file in the node's home is corrupt and cannot be restored automatically. The node
 * then stops with exit code 10. Damaged cache files do not cause this exception, because the node
 * can fetch their content again.
 */
public final class StoreDamage extends UnsafeState {
  private final transient Path file;
  private final long offset;
  private final String what;

  public StoreDamage(Path file, long offset, String what) {
    super(file + " at byte " + offset + ": " + what);
    this.file = file;
    this.offset = offset;
    this.what = what;
  }

  /**
   * Converts a failed read, such as an I/O error or a directory in place of a file, to a {@link
   * StoreDamage}.
   *
   * @throws DiskFailure if the system has refused to open the file, as for lack of permission or
   *     descriptors
   */
  public static StoreDamage of(DiskFailure failure) {
    if (failure.isRefusedOpening()) {
      throw failure;
    }
    return new StoreDamage(failure.file(), 0, "the file cannot be read: " + failure.reason());
  }

  @Override
  public PublicText kind() {
    return PublicText.of("a file of the home is damaged");
  }

  public Path file() {
    return file;
  }

  public long offset() {
    return offset;
  }

  /** Returns the message without the file and offset. */
  public String what() {
    return what;
  }
}
