package org.alphadelta.core;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

/** Merkle tree hashes, inclusion proofs and their verification (RFC 6962, section 2.1). */
public final class MerkleTree {
  private static final Bytes LEAF = Bytes.of((byte) 0);
  private static final Bytes NODE = Bytes.of((byte) 1);

  private MerkleTree() {}

  /** A tree that grows at its end, of which the roots of its perfect subtrees are in memory. */
  public static final class Growing {
    private final Deque<Hash> smallestFirst = new ArrayDeque<>();
    private long size;

    /**
     * A tree whose first leaves are gone.
     *
     * @throws IllegalArgumentException when a tree of {@code size} leaves has another number of
     *     perfect subtrees
     */
    public static Growing of(long size, List<Hash> subtrees) {
      if (subtrees.size() != Long.bitCount(size)) {
        throw new IllegalArgumentException(
            "found " + subtrees.size() + " subtrees of " + size + " leaves");
      }
      Growing tree = new Growing();
      tree.smallestFirst.addAll(subtrees);
      tree.size = size;
      return tree;
    }

    /** The roots of the perfect subtrees, the smallest first. */
    public List<Hash> subtrees() {
      return List.copyOf(smallestFirst);
    }

    public void add(Hash leaf) {
      Hash root = leaf;
      for (long rest = size; (rest & 1) == 1; rest >>>= 1) {
        root = node(smallestFirst.pop(), root);
      }
      smallestFirst.push(root);
      size++;
    }

    public long size() {
      return size;
    }

    /** As {@link MerkleTree#root} of all leaves so far. */
    public Hash root() {
      Iterator<Hash> subtrees = smallestFirst.iterator();
      if (!subtrees.hasNext()) {
        return MerkleTree.root(List.of());
      }
      Hash root = subtrees.next();
      while (subtrees.hasNext()) {
        root = node(subtrees.next(), root);
      }
      return root;
    }
  }

  public static Hash leaf(Bytes content) {
    return Sha256.plain(LEAF, content);
  }

  /** MTH(D[n]); of no leaves, the hash of the empty string. */
  public static Hash root(List<Hash> leaves) {
    int size = leaves.size();
    if (size == 0) {
      return Sha256.plain(Bytes.EMPTY);
    }
    if (size == 1) {
      return leaves.get(0);
    }
    int split = Integer.highestOneBit(size - 1);
    return node(root(leaves.subList(0, split)), root(leaves.subList(split, size)));
  }

  private static Hash node(Hash left, Hash right) {
    return Sha256.plain(NODE, left.bytes(), right.bytes());
  }
}
