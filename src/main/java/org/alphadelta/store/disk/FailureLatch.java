package org.alphadelta.store.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Whether a file may still be used. After the first failure every read and write is refused,
 * because the disk's content is unknown.
 */
public final class FailureLatch {
  private final Path path;
  private boolean failed;

  public FailureLatch(Path path) {
    this.path = path;
  }

  public <T> T guarded(DiskCall.Body<T> body) throws IOException {
    if (failed) {
      throw new IOException(path + " is out of use after an earlier failure");
    }
    failed = true;
    T value = DiskCall.run(body);
    failed = false;
    return value;
  }
}
