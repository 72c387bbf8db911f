package org.alphadelta.store.disk;

import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/**
 * A file that only this node writes holds something else: a safety stop (exit 10). A damaged cache
 * entry is not this but a value, quarantined and fetched again.
 */
public final class StoreDamage extends IllegalStateException {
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
   * The damage behind a failed reading: a broken disk, or a directory in the place of a file.
   *
   * @throws DiskFailure when this user may not read the file, which its owner can mend
   */
  public static StoreDamage of(DiskFailure failure) {
    if (failure.getCause() instanceof AccessDeniedException) {
      throw failure;
    }
    return new StoreDamage(failure.file(), 0, "it cannot be read: " + failure.reason());
  }

  public Path file() {
    return file;
  }

  public long offset() {
    return offset;
  }

  /** The message without the place. */
  public String what() {
    return what;
  }
}
