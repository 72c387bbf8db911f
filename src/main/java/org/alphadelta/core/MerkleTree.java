package org.alphadelta.core;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Computes Merkle tree hashes (RFC 6962, section 2.1). */
public final class MerkleTree {
  private static final Bytes LEAF = Bytes.of((byte) 0);
  private static final Bytes NODE = Bytes.of((byte) 1);

  private MerkleTree() {}

  /**
   * An append-only Merkle tree that does not store its leaves. It keeps only the root hashes of its
   * perfect subtrees (those with a power of two of leaves), which suffice to compute the tree's
   * root.
   */
  public static final class Growing {
    private final Deque<Hash> smallestFirst = new ArrayDeque<>();
    private long size;

    public void add(Hash leaf) {
      Hash root = leaf;
      for (long rest = size; (rest & 1) == 1; rest >>>= 1) {
        root = nodeHash(smallestFirst.pop(), root);
      }
      smallestFirst.push(root);
      size++;
    }

    public long size() {
      return size;
    }

    /** Returns the {@link MerkleTree#root} of all leaves added so far. */
    public Hash root() {
      Iterator<Hash> subtrees = smallestFirst.iterator();
      if (!subtrees.hasNext()) {
        return MerkleTree.root(List.of());
      }
      Hash root = subtrees.next();
      while (subtrees.hasNext()) {
        root = nodeHash(subtrees.next(), root);
      }
      return root;
    }
  }

  public static Hash leafHash(Bytes content) {
    return Sha256.plain(LEAF, content);
  }

  /**
   * Returns the root hash, MTH(D[n]) in the RFC. An empty tree has the hash of the empty string.
   */
  public static Hash root(List<Hash> leaves) {
    int size = leaves.size();
    if (size == 0) {
      return Sha256.plain(Bytes.EMPTY);
    }
    if (size == 1) {
      return leaves.get(0);
    }
    int split = Integer.highestOneBit(size - 1);
    return nodeHash(root(leaves.subList(0, split)), root(leaves.subList(split, size)));
  }

  /** Hashes a tree once, and returns the audit path of each leaf: PATH(m, D[n]) in the RFC. */
  public static IntFunction<List<Hash>> auditPaths(List<Hash> leaves) {
    List<List<Hash>> levels = new ArrayList<>();
    for (List<Hash> level = leaves; level.size() > 1; level = hashParentLevel(level)) {
      levels.add(level);
    }
    return index -> {
      List<Hash> path = new ArrayList<>();
      for (int depth = 0; depth < levels.size(); depth++) {
        int sibling = (index >> depth) ^ 1;
        if (sibling < levels.get(depth).size()) {
          path.add(levels.get(depth).get(sibling));
        }
      }
      return path;
    };
  }

  private static List<Hash> hashParentLevel(List<Hash> level) {
    List<Hash> parents = new ArrayList<>();
    for (int i = 0; i < level.size(); i += 2) {
      parents.add(i + 1 < level.size() ? nodeHash(level.get(i), level.get(i + 1)) : level.get(i));
    }
    return parents;
  }

  /**
   * Returns the root that an audit path leads to, or empty if the path has the wrong length (RFC
   * 9162, section 2.1.3.2).
   *
   * @param index the leaf's position, from 0 to {@code size - 1}
   */
  public static Optional<Hash> rootOfPath(Hash leaf, long index, long size, List<Hash> path) {
    Iterator<Hash> siblings = path.iterator();
    Hash root = leaf;
    for (long at = index, last = size - 1; last > 0; at >>= 1, last >>= 1) {
      if ((at ^ 1) <= last) {
        if (!siblings.hasNext()) {
          return Optional.empty();
        }
        root = (at & 1) == 1 ? nodeHash(siblings.next(), root) : nodeHash(root, siblings.next());
      }
    }
    return siblings.hasNext() ? Optional.empty() : Optional.of(root);
  }

  /**
   * Returns the other leaves whose audit paths prove a leaf's index, if the tree's size is only
   * claimed. A path shows its turns, but not how many leaves it passes where it turns right along
   * the tree's right edge. Each such subtree is perfect, so the path of its first leaf shows its
   * size.
   */
  public static List<Integer> witnessesOfIndex(int index, int size) {
    List<Integer> witnesses = new ArrayList<>();
    int first = 0;
    while (size - first > 1 && index >= first + Integer.highestOneBit(size - first - 1)) {
      witnesses.add(first);
      first += Integer.highestOneBit(size - first - 1);
    }
    return witnesses;
  }

  public static Hash nodeHash(Hash left, Hash right) {
    return Sha256.plain(NODE, left.bytes(), right.bytes());
  }
}
