package org.alphadelta.ledger.tree;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.ledger.tree.StateNode.Stored;

/** Loads the stored nodes of one {@link StateTree}. */
@FunctionalInterface
public interface StateReader {
  /**
   * Loads a node.
   *
   * @throws IllegalArgumentException if the node has been pruned
   * @throws IllegalStateException if the node is damaged
   */
  StateNode read(Stored node);

  /**
   * A cached result of looking up a key in the state tree: the key, its value, and the ids of the
   * stored tree nodes on the path from the root to its leaf. Tree nodes are immutable, so the
   * result is valid for any version of the tree that contains one of those nodes.
   */
  record Found(Bytes key, Bytes value, List<Long> above) {
    public Found {
      above = List.copyOf(above);
    }
  }

  /**
   * Offers the result of a key lookup to this reader's cache. A reader without a cache ignores it.
   */
  default void remember(Found found) {}

  /**
   * Returns the cached lookup result for a key, if any. It may be from another version of the tree.
   */
  default Optional<Found> recall(Bytes key) {
    return Optional.empty();
  }
}
