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
   * @throws IllegalArgumentException if the node is damaged or has been pruned
   */
  StateNode read(Stored node);

  /**
   * A lookup result: an entry and the numbers of the stored nodes on its path. Nodes are immutable,
   * so any version of the tree that contains one of these nodes has the same entry.
   */
  record Found(Bytes key, Bytes value, List<Long> above) {
    public Found {
      above = List.copyOf(above);
    }
  }

  /** Offers a lookup result for caching. A reader may ignore it. */
  default void remember(Found found) {}

  /**
   * Returns the cached lookup result for a key, if any. It may be from another version of the tree.
   */
  default Optional<Found> recall(Bytes key) {
    return Optional.empty();
  }
}
