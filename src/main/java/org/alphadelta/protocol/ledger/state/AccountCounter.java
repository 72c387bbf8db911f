package org.alphadelta.protocol.ledger.state;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * Adds up the accounts of successive versions of one accounts tree, in steps of bounded work.
 *
 * <p>The counter remembers the totals of each large subtree together with its hash. A step
 * therefore continues where the last one stopped, and a later version costs only the subtrees that
 * have changed. That takes about 2 MB for a million accounts. Not thread-safe.
 */
public final class AccountCounter {
  /** The parts of a subtree with at most this many accounts and receipts are not remembered. */
  private static final int SMALL_SUBTREE = 256;

  private final Subtotal root = new Subtotal();
  private int nodesLeft;

  /** The totals of the subtree that was last counted at one position in the tree. */
  private static final class Subtotal {
    Hash hash = StateTree.EMPTY.root().hash();
    AccountTotals totals = AccountTotals.NONE;
    long entries;
    List<Subtotal> halves = List.of();
  }

  /**
   * Counts on, and returns the totals if this step has finished the count.
   *
   * @param maxNodes the most tree nodes that this step reads; it must exceed the tree's depth
   * @throws IllegalArgumentException if the store has pruned this version of the tree
   */
  public Optional<AccountTotals> continueCount(StateTree accounts, int maxNodes) {
    nodesLeft = maxNodes;
    return tryCountSubtree(accounts, accounts.root(), root)
        ? Optional.of(root.totals)
        : Optional.empty();
  }

  private boolean tryCountSubtree(StateTree tree, StateNode node, Subtotal known) {
    if (node.hash().equals(known.hash)) {
      return true;
    }
    if (nodesLeft == 0) {
      return false;
    }
    nodesLeft--;
    StateNode read = tree.read(node);
    if (read instanceof StateNode.Branch branch) {
      if (known.halves.isEmpty()) {
        known.halves = List.of(new Subtotal(), new Subtotal());
      }
      Subtotal zero = known.halves.getFirst();
      Subtotal one = known.halves.getLast();
      if (!tryCountSubtree(tree, branch.zero(), zero)
          || !tryCountSubtree(tree, branch.one(), one)) {
        return false;
      }
      known.totals = zero.totals.plus(one.totals);
      known.entries = zero.entries + one.entries;
    } else {
      known.entries = read instanceof StateNode.Leaf ? 1 : 0;
      known.totals =
          read instanceof StateNode.Leaf leaf && !Receipt.isTreeKey(leaf.key())
              ? AccountTotals.of(Account.CODEC.decode(leaf.value()).orThrow().balance())
              : AccountTotals.NONE;
    }
    known.hash = node.hash();
    if (known.entries <= SMALL_SUBTREE) {
      known.halves = List.of();
    }
    return true;
  }
}
