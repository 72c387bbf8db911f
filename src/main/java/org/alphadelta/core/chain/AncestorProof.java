package org.alphadelta.core.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * Proves which block a chain has at a height, to anybody who knows the hash of a later block. No
 * signature is involved, so keys that have left have no say.
 *
 * @param path the audit path (RFC 9162, section 2.1.3) from the ancestor's leaf to the {@link
 *     Header#ancestorRoot} of the descendant. The leaf's index and the tree's size are each one
 *     less than the height of their block.
 */
@Encoded(maxBytes = AncestorProof.MAX_BYTES)
public record AncestorProof(
    @Field(1) BlockId ancestor,
    @Field(2) Header descendant,
    @Field(value = 3, max = BlockTree.MAX_DEPTH) List<Hash> path)
    implements Canonical {
  /** The rejection code for a proof that does not hold. */
  public static final String WRONG = "ancestor-proof-wrong";

  /** The rejection code for a block that has another hash than a proof shows. */
  public static final String NOT_ANCESTOR = "not-ancestor";

  public static final int MAX_BYTES = BlockTree.MAX_BYTES + Codec.SMALL_BYTES;

  public static final Codec<AncestorProof> CODEC = Codec.of(AncestorProof.class);

  public AncestorProof {
    if (ancestor.height() < 1 || ancestor.height() >= descendant.height()) {
      throw new IllegalArgumentException(
          "block " + ancestor.height() + " cannot be an ancestor of block " + descendant.height());
    }
    path = List.copyOf(path);
  }

  /**
   * Builds a proof, with at most two calls of {@code completed} for each level of the tree.
   *
   * @param completed returns what {@link BlockTree#subtreesCompletedBy} returned for a height.
   *     Below the ancestor, it needs only what {@link BlockTree#read} needs for the tree before the
   *     ancestor.
   */
  public static AncestorProof of(
      BlockId ancestor, Header descendant, LongFunction<List<Hash>> completed) {
    long blocks = descendant.height() - 1;
    long index = ancestor.height() - 1;
    List<Hash> path = new ArrayList<>();
    for (int level = 0; (blocks - 1) >> level > 0; level++) {
      long before = ((index >> level) ^ 1) << level;
      if (before < blocks) {
        path.add(subtreeRoot(before, Math.min(blocks, before + (1L << level)), completed));
      }
    }
    return new AncestorProof(ancestor, descendant, path);
  }

  /** Returns the root of the subtree with the blocks above {@code before}, up to {@code last}. */
  private static Hash subtreeRoot(long before, long last, LongFunction<List<Hash>> completed) {
    long size = Long.highestOneBit(last - before);
    long end = before + size;
    Hash perfect =
        completed
            .apply(end)
            .get(Long.numberOfTrailingZeros(end) - Long.numberOfTrailingZeros(size));
    return end == last ? perfect : MerkleTree.nodeHash(perfect, subtreeRoot(end, last, completed));
  }

  /** Returns empty if {@link #ancestor} is proven to precede the known block. */
  public Optional<Rejection> check(BlockId known) {
    boolean holds =
        BlockId.of(descendant).equals(known)
            && MerkleTree.rootOfPath(
                    MerkleTree.leafHash(ancestor.hash().bytes()),
                    ancestor.height() - 1,
                    descendant.height() - 1,
                    path)
                .equals(Optional.of(descendant.ancestorRoot()));
    return holds
        ? Optional.empty()
        : Optional.of(
            Rejection.of(
                WRONG,
                "The proof does not lead from block "
                    + ancestor.height()
                    + " to the known block "
                    + known.height()
                    + "."));
  }

  /** Returns the rejection of a header whose hash is not the proven one. */
  public static Rejection notAncestor(Header header, BlockId checkpoint) {
    return Rejection.of(
        NOT_ANCESTOR,
        "Block "
            + header.height()
            + " of "
            + header.chain()
            + " does not lead to the known block "
            + checkpoint.height()
            + ".");
  }
}
