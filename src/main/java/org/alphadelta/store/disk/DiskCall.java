package org.alphadelta.store.disk;

import java.io.IOException;

/**
 * Converts a {@link DiskFailure} or {@link StoreDamage} to the {@link IOException} that the
 * consensus storage interfaces declare.
 */
public final class DiskCall {
  private DiskCall() {}

  public interface Body<T> {
    T call();
  }

  public static <T> T run(Body<T> body) throws IOException {
    try {
      return body.call();
    } catch (DiskFailure | StoreDamage e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
