package org.alphadelta.store.chain;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Empty;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateTree;

/**
 * One bounded step that makes a stored tree more like another tree. Subtrees with equal hashes are
 * skipped, so the work depends on the difference and not on the size of the trees.
 *
 * <p>A step that reaches its limit leaves a mixture of both trees. That is no state of any chain,
 * but its hashes are right, so the next step can continue from it towards any tree.
 */
final class TreeCopy {
  private final StateTree copy;
  private final StateTree wanted;
  private final List<Long> replaced = new ArrayList<>();
  private int changesLeft;

  /**
   * The outcome of a step.
   *
   * @param root the new root of the copy; its nodes are in memory or are records of the copy
   * @param replaced the numbers of the copy's records that {@code root} no longer uses
   */
  record Step(StateNode root, List<Long> replaced) {}

  private TreeCopy(StateTree copy, StateTree wanted, int changes) {
    this.copy = copy;
    this.wanted = wanted;
    this.changesLeft = changes;
  }

  /** Adds, replaces or removes the leftmost differing leaves of {@code copy}, up to a limit. */
  static Step step(StateTree copy, StateTree wanted, int changes) {
    TreeCopy step = new TreeCopy(copy, wanted, changes);
    return new Step(step.merge(copy.root(), wanted.root()), step.replaced);
  }

  private StateNode merge(StateNode have, StateNode want) {
    if (changesLeft == 0 || have.hash().equals(want.hash())) {
      return have;
    }
    if (have instanceof Stored stored) {
      replaced.add(stored.number());
    }
    StateNode old = copy.read(have);
    StateNode next = wanted.read(want);
    if (!(old instanceof Branch) && !(next instanceof Branch)) {
      changesLeft--;
      return next;
    }
    StateNode zero = merge(zero(old), zero(next));
    StateNode one = merge(one(old), one(next));
    boolean cleared = zero instanceof Empty && one instanceof Empty;
    return cleared && !(next instanceof Branch) ? next : Branch.of(zero, one);
  }

  private static StateNode zero(StateNode node) {
    return node instanceof Branch branch ? branch.zero() : new Empty();
  }

  private static StateNode one(StateNode node) {
    return node instanceof Branch branch ? branch.one() : new Empty();
  }
}
