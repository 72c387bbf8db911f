package org.alphadelta.protocol.ledger.tree;

import com.google.common.collect.Iterables;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Empty;
import org.alphadelta.protocol.ledger.tree.StateNode.Folded;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;

/**
 * One key-value table of chain state, held as an immutable, compact sparse Merkle tree, like Diem's
 * Jellyfish Merkle Tree (2021). A subtree with one entry is just that entry's leaf.
 *
 * <p>An updated tree shares all unchanged nodes, so k changes among n entries cost O(k log n)
 * hashes and reads. Entries are never removed.
 */
public final class StateTree {
  public static final StateTree EMPTY =
      new StateTree(
          new Empty(),
          stored -> {
            throw new UnsafeState("an in-memory tree cannot load the stored node " + stored);
          },
          List.of());

  /** So many changes are worth waking another thread; see {@link StateReader#getAll}. */
  private static final int CHANGES_PER_TASK = 128;

  private final StateNode root;
  private final StateReader reader;
  private final List<Long> replaced;

  private StateTree(StateNode root, StateReader reader, List<Long> replaced) {
    this.root = root;
    this.reader = reader;
    this.replaced = replaced;
  }

  public static StateTree ofStored(StateNode root, StateReader reader) {
    return new StateTree(root, reader, List.of());
  }

  public StateNode root() {
    return root;
  }

  /**
   * Returns the ids of the stored tree nodes that updates have replaced since this tree was loaded.
   * This version of the tree no longer needs those nodes.
   */
  public List<Long> replacedNodeIds() {
    return replaced;
  }

  public Optional<Bytes> value(Bytes key) {
    Hash path = Sha256.plain(key);
    StateNode node = root;
    int depth = 0;
    while (true) {
      if (node instanceof Stored stored) {
        StateReader.Descent descent = reader.descend(stored, path, depth);
        node = descent.node();
        depth = descent.depth();
      } else if (node instanceof Folded folded) {
        node = folded.unfold();
      } else if (node instanceof Branch branch) {
        node = isBitSet(path, depth++) ? branch.one() : branch.zero();
      } else {
        return node instanceof Leaf leaf && leaf.key().equals(key)
            ? Optional.of(leaf.value())
            : Optional.empty();
      }
    }
  }

  /**
   * The result of searching the Merkle tree for a key: the sibling hashes from the root down, and
   * the leaf or empty node at which the search ends.
   */
  public record Way(List<Hash> siblings, StateNode end) {}

  public Way proofPath(Hash path) {
    List<Hash> siblings = new ArrayList<>();
    StateNode node = read(root);
    while (node instanceof Branch branch) {
      boolean one = isBitSet(path, siblings.size());
      siblings.add((one ? branch.zero() : branch.one()).hash());
      node = read(one ? branch.one() : branch.zero());
    }
    return new Way(siblings, node);
  }

  public void forEach(BiConsumer<Bytes, Bytes> action) {
    leaves().forEachRemaining(leaf -> action.accept(leaf.key(), leaf.value()));
  }

  /** Iterates over all entries, ordered by the hashes of their keys, and loads them lazily. */
  public Iterator<Leaf> leaves() {
    Deque<StateNode> ahead = new ArrayDeque<>(List.of(root));
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        while (!ahead.isEmpty() && !(ahead.peek() instanceof Leaf)) {
          StateNode node = read(ahead.pop());
          if (node instanceof Branch branch) {
            ahead.push(branch.one());
            ahead.push(branch.zero());
          } else if (node instanceof Leaf) {
            ahead.push(node);
          }
        }
        return !ahead.isEmpty();
      }

      @Override
      public Leaf next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        return (Leaf) ahead.pop();
      }
    };
  }

  public StateTree with(Map<Bytes, Bytes> values) {
    if (values.isEmpty()) {
      return this;
    }
    List<Supplier<List<Placed>>> tasks = new ArrayList<>();
    Iterables.partition(values.entrySet(), CHANGES_PER_TASK)
        .forEach(part -> tasks.add(() -> hashLeaves(part)));
    List<Placed> changes = new ArrayList<>(values.size());
    reader.getAll(tasks).forEach(changes::addAll);
    changes.sort(Placed.ORDER);
    List<Long> gone = new ArrayList<>(replaced);
    StateNode after = with(root, 0, changes, gone);
    return after == root ? this : new StateTree(after, reader, List.copyOf(gone));
  }

  private static List<Placed> hashLeaves(List<Map.Entry<Bytes, Bytes>> entries) {
    List<Placed> leaves = new ArrayList<>(entries.size());
    for (Map.Entry<Bytes, Bytes> entry : entries) {
      Leaf leaf = Leaf.of(entry.getKey(), entry.getValue());
      leaves.add(new Placed(leaf.path(), leaf));
    }
    return leaves;
  }

  /**
   * A leaf, or a reference to a stored leaf, with its path: the key hash that determines its
   * position in the tree.
   */
  private record Placed(Hash path, StateNode leaf) {
    static final Comparator<Placed> ORDER = (one, other) -> one.path.compareTo(other.path);
  }

  /**
   * Returns the subtree {@code at} with the changed leaves inserted, or the same node if nothing
   * changes. The changes must be sorted by key hash.
   */
  private StateNode with(StateNode at, int depth, List<Placed> changes, List<Long> gone) {
    if (changes.isEmpty()) {
      return at;
    }
    StateNode node = read(at);
    if (node instanceof Branch branch) {
      int split = splitIndex(depth, changes);
      List<Placed> left = slice(changes, 0, split);
      List<Placed> right = slice(changes, split, changes.size());
      StateNode zero;
      StateNode one;
      if (Math.min(left.size(), right.size()) < CHANGES_PER_TASK) {
        zero = with(branch.zero(), depth + 1, left, gone);
        one = with(branch.one(), depth + 1, right, gone);
      } else {
        List<Long> goneRight = new ArrayList<>();
        List<StateNode> both =
            reader.getAll(
                List.of(
                    () -> with(branch.zero(), depth + 1, left, gone),
                    () -> with(branch.one(), depth + 1, right, goneRight)));
        zero = both.getFirst();
        one = both.getLast();
        gone.addAll(goneRight);
      }
      if (zero == branch.zero() && one == branch.one()) {
        return at;
      }
      markReplaced(at, gone);
      return Branch.of(zero, one);
    }
    if (node instanceof Leaf leaf) {
      return changes.size() == 1 && changes.getFirst().leaf().hash().equals(leaf.hash())
          ? at
          : buildSubtree(depth, mergeLeafIntoChanges(at, leaf.path(), changes, gone));
    }
    return buildSubtree(depth, changes);
  }

  /** Deep in a large tree, all changes go to one side, which needs no new list. */
  private static List<Placed> slice(List<Placed> all, int from, int to) {
    if (from == to) {
      return List.of();
    }
    return to - from == all.size() ? all : all.subList(from, to);
  }

  /**
   * Returns the leaves of the subtree that replaces the single leaf {@code at}: the changed leaves,
   * plus {@code at} itself unless a change has the same key.
   */
  private static List<Placed> mergeLeafIntoChanges(
      StateNode at, Hash path, List<Placed> changes, List<Long> gone) {
    for (Placed change : changes) {
      if (change.path().equals(path)) {
        markReplaced(at, gone);
        return changes;
      }
    }
    List<Placed> all = new ArrayList<>(changes);
    all.add(new Placed(path, at));
    all.sort(Placed.ORDER);
    return all;
  }

  private static void markReplaced(StateNode node, List<Long> gone) {
    if (node instanceof Stored stored) {
      gone.add(stored.number());
    }
  }

  /** Builds the subtree that holds exactly these leaves. */
  private static StateNode buildSubtree(int depth, List<Placed> leaves) {
    if (leaves.isEmpty()) {
      return new Empty();
    }
    if (leaves.size() == 1) {
      return leaves.get(0).leaf();
    }
    int split = splitIndex(depth, leaves);
    return Branch.of(
        buildSubtree(depth + 1, leaves.subList(0, split)),
        buildSubtree(depth + 1, leaves.subList(split, leaves.size())));
  }

  /**
   * Returns how many of the sorted leaves belong in the left subtree, because their key hash has a
   * 0 bit at this depth.
   */
  private static int splitIndex(int depth, List<Placed> sorted) {
    int low = 0;
    int high = sorted.size();
    while (low < high) {
      int middle = (low + high) / 2;
      if (isBitSet(sorted.get(middle).path(), depth)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  /** Builds the subtree at a depth from leaves that are sorted by path. */
  static StateNode subtree(int depth, List<Leaf> leaves) {
    return buildSubtree(depth, leaves.stream().map(leaf -> new Placed(leaf.path(), leaf)).toList());
  }

  /** Returns whether two paths share their first {@code depth} bits. */
  static boolean sharePrefix(Hash one, Hash other, int depth) {
    return commonPrefixBits(one, other) >= depth;
  }

  /** Returns the number of leading bits that two paths share. */
  static int commonPrefixBits(Hash one, Hash other) {
    for (int i = 0; i < Hash.LENGTH; i++) {
      int differing = (one.bytes().at(i) ^ other.bytes().at(i)) & 0xFF;
      if (differing != 0) {
        return i * Byte.SIZE + Integer.numberOfLeadingZeros(differing) - (Integer.SIZE - Byte.SIZE);
      }
    }
    return Hash.LENGTH * Byte.SIZE;
  }

  public static boolean isBitSet(Hash path, int depth) {
    return (path.bytes().at(depth / Byte.SIZE) >> (Byte.SIZE - 1 - depth % Byte.SIZE) & 1) == 1;
  }

  /** Returns a node of this tree as a leaf, a branch or an empty node, and loads it if needed. */
  public StateNode read(StateNode node) {
    if (node instanceof Stored stored) {
      StateNode loaded = reader.read(stored);
      if (loaded instanceof Branch || loaded instanceof Leaf) {
        return loaded;
      }
      throw new UnsafeState("the store returned neither a leaf nor a branch for " + stored);
    }
    return node instanceof Folded folded ? folded.unfold() : node;
  }
}
