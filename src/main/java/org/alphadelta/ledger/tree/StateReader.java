package org.alphadelta.ledger.tree;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.ledger.tree.StateNode.Stored;

/** Port to the stored nodes of one {@link StateTree}. */
@FunctionalInterface
public interface StateReader {
  /**
   * The content of a node.
   *
   * @throws IllegalArgumentException when it is damaged, or no longer kept
   */
  StateNode read(Stored node);

  /**
   * An entry, and the numbers of the stored nodes above it. Nodes never change, so the entry is
   * also in every other version of the tree that has one of them.
   */
  record Found(Bytes key, Bytes value, List<Long> above) {
    public Found {
      above = List.copyOf(above);
    }
  }

  /** A reader may remember this; no result changes. */
  default void remember(Found found) {}

  /** What was found for this key in some version of the tree, if it is remembered. */
  default Optional<Found> recall(Bytes key) {
    return Optional.empty();
  }
}
