package org.alphadelta.storage.disk;

import java.nio.file.Path;
import org.alphadelta.core.UnsafeState;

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
