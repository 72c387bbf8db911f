package org.alphadelta.operator.forensics;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A journal that the operator has selected, and the way to open it.
 *
 * @param name comes from the command line, so no node can take another's
 * @param home empty for a file or a remote node
 */
public record JournalSource(String name, Optional<Path> home, Opener opener) {
  /** Opens the journal anew at each call. */
  public interface Opener {
    Journal open() throws IOException;
  }
}
