package org.alphadelta.store.disk;

import org.alphadelta.core.UnsafeState;
import java.nio.file.Path;

/**
 * A store was used after its owner had closed it. Readers on other threads meet this when a chain
 * stops.
 */
public final class StoreClosed extends UnsafeState {
  private static final long serialVersionUID = 1L;

  public StoreClosed(Path directory) {
    super(directory + " is closed");
  }
}
