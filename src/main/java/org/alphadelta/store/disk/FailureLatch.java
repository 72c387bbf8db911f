package org.alphadelta.store.disk;

import java.io.IOException;
import java.nio.file.Path;

/**
 * Refuses all access to a file after its first failure, because the content on disk is then
 * unknown.
 */
public final class FailureLatch {
  private final Path path;
  private boolean failed;

  public FailureLatch(Path path) {
    this.path = path;
  }

  public <T> T guarded(DiskCall.Body<T> body) throws IOException {
    if (failed) {
      throw new IOException(
          path
              + " cannot be used after an earlier I/O failure; check the disk and restart the "
              + "node");
    }
    failed = true;
    T value = DiskCall.run(body);
    failed = false;
    return value;
  }
}
