package org.alphadelta.protocol.ledger.tree;

import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;

/** Loads the stored nodes of one {@link StateTree}. */
@FunctionalInterface
public interface StateReader {
  /**
   * Loads a node.
   *
   * @throws IllegalArgumentException if the node has been pruned
   * @throws UnsafeState if the node is damaged
   */
  StateNode read(Stored node);

  /** A node on the path to a key, and its depth in the tree. The root has depth 0. */
  record Descent(StateNode node, int depth) {}

  /**
   * Loads the node at {@code depth}, or any of its descendants on a path. A reader that stores
   * several levels together can thus skip the nodes beside the path. It throws like {@link #read}.
   */
  default Descent descend(Stored node, Hash path, int depth) {
    return new Descent(read(node), depth);
  }

  /** Returns the results of independent tasks on this tree. A store may run them in parallel. */
  default <T> List<T> getAll(List<Supplier<T>> tasks) {
    return tasks.stream().map(Supplier::get).toList();
  }
}
