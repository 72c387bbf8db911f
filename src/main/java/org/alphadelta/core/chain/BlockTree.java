package org.alphadelta.core.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The Merkle tree (RFC 6962, section 2.1) whose leaves are the hashes of a chain's blocks 1 to
 * {@code height}. Each header has the root of the tree before it ({@link Header#ancestorRoot}).
 *
 * <p>This value is only the tree's frontier, which suffices to extend it. Proofs need the other
 * nodes too. A store keeps those that each block {@linkplain #subtreesCompletedBy completes}.
 *
 * @param subtrees the roots of the perfect subtrees that make up the tree, largest first: one for
 *     each bit that is set in {@code height}
 */
@Encoded(maxBytes = BlockTree.MAX_BYTES)
public record BlockTree(
    @Field(1) long height, @Field(value = 2, max = MAX_DEPTH) List<Hash> subtrees)
    implements Canonical {
  static final int MAX_DEPTH = Long.SIZE - 1;

  public static final int MAX_BYTES = 3 * Codec.SMALL_BYTES;

  public static final BlockTree EMPTY = new BlockTree(0, List.of());

  public BlockTree {
    if (height < 0 || subtrees.size() != Long.bitCount(height)) {
      throw new IllegalArgumentException(
          "a tree of " + height + " blocks cannot have " + subtrees.size() + " subtrees");
    }
    subtrees = List.copyOf(subtrees);
  }

  /**
   * Restores the tree of blocks 1 to {@code height}.
   *
   * @param completed returns what {@link #subtreesCompletedBy} returned for a height. Only the
   *     first hash is used, and only for the {@link #subtreeEndHeights} of the tree.
   */
  public static BlockTree read(long height, LongFunction<List<Hash>> completed) {
    return new BlockTree(
        height,
        subtreeEndHeights(height).stream().map(end -> completed.apply(end).getFirst()).toList());
  }

  /** Returns the height of the last block in each of the {@link #subtrees} of a tree. */
  public static List<Long> subtreeEndHeights(long height) {
    List<Long> ends = new ArrayList<>();
    for (long end = height; end > 0; end -= Long.lowestOneBit(end)) {
      ends.addFirst(end);
    }
    return List.copyOf(ends);
  }

  /**
   * Returns the roots of the perfect subtrees whose last block is {@code block}, largest first.
   * There are two on average, and the last is the block's own leaf.
   *
   * @param completed returns the same for an earlier height; see {@link #read}
   */
  public static List<Hash> subtreesCompletedBy(BlockId block, LongFunction<List<Hash>> completed) {
    List<Hash> roots = new ArrayList<>(List.of(MerkleTree.leafHash(block.hash().bytes())));
    for (long size = 1; size < Long.lowestOneBit(block.height()); size *= 2) {
      Hash left = completed.apply(block.height() - size).getFirst();
      roots.addFirst(MerkleTree.nodeHash(left, roots.getFirst()));
    }
    return List.copyOf(roots);
  }

  /**
   * Returns the root of the subtree that ends with the block at {@code end}, an {@link
   * #subtreeEndHeights}.
   */
  public Hash subtreeEndingAt(long end) {
    return subtrees.get(subtreeEndHeights(height).indexOf(end));
  }

  /** Returns the tree that also has the next block. */
  public BlockTree with(Hash block) {
    BlockId next = new BlockId(height + 1, block);
    List<Hash> grown = new ArrayList<>(subtrees.subList(0, Long.bitCount(next.height()) - 1));
    grown.add(subtreesCompletedBy(next, end -> List.of(subtreeEndingAt(end))).getFirst());
    return new BlockTree(next.height(), grown);
  }

  public Hash root() {
    return subtrees.reversed().stream()
        .reduce((right, left) -> MerkleTree.nodeHash(left, right))
        .orElseGet(() -> MerkleTree.root(List.of()));
  }

  /** Returns whether this is the tree of all blocks before that header. */
  public boolean matchesAncestorRoot(Header header) {
    return height == header.height() - 1 && root().equals(header.ancestorRoot());
  }
}
