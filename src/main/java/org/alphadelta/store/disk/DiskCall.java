package org.alphadelta.store.disk;

import java.io.IOException;

/** Turns a {@link DiskFailure} into an {@link IOException}, which agreement's ports declare. */
public final class DiskCall {
  private DiskCall() {}

  public interface Body<T> {
    T call();
  }

  public static <T> T run(Body<T> body) throws IOException {
    try {
      return body.call();
    } catch (DiskFailure e) {
      throw new IOException(e.getMessage(), e);
    } catch (StoreDamage e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
