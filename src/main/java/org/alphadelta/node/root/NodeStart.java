package org.alphadelta.node.root;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicText;

/**
 * The details that the node writes to its journal when it starts.
 *
 * @param configuration the hash of all configuration keys and values
 * @param changedSettings returns the keys that have changed; asked once, when the start is
 *     journaled
 * @param recovered descriptions of incomplete writes that were discarded after a crash
 */
public record NodeStart(
    Hash configuration, Supplier<List<String>> changedSettings, List<PublicText> recovered) {
  public NodeStart {
    recovered = List.copyOf(recovered);
  }
}
