package org.alphadelta.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Refuses all access to a file after its first failure, because the content on disk is then
 * unknown. It reports a {@link DiskFailure} or {@link StoreDamage} as the {@link IOException} that
 * the consensus storage interfaces declare.
 */
public final class FailureLatch {
  private final Path path;
  private boolean failed;
  private Optional<RuntimeException> cause = Optional.empty();

  public FailureLatch(Path path) {
    this.path = path;
  }

  public <T> T call(Supplier<T> access) throws IOException {
    if (failed) {
      throw new IOException(
          path + " cannot be used after an earlier I/O failure", cause.orElse(null));
    }
    failed = true;
    try {
      T value = access.get();
      failed = false;
      return value;
    } catch (DiskFailure | StoreDamage e) {
      cause = Optional.of(e);
      throw new IOException(e.getMessage(), e);
    }
  }

  public void run(Runnable access) throws IOException {
    call(
        () -> {
          access.run();
          return true;
        });
  }
}
