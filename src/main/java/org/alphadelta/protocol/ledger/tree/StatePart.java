package org.alphadelta.protocol.ledger.tree;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;

/**
 * Describes a subtree of a {@link StateTree} whose entries are transferred as one {@link
 * StateChunk}, or as a <em>section</em> of many chunks.
 *
 * @param prefix the path to the subtree; its bits from {@code depth} on are zero
 * @param entries the number of entries that the sender claims; until the chunk arrives, {@code
 *     hash} shows only whether the subtree is empty
 * @param section if the subtree is a section, the SHA-256 of its own encoded {@link StateOutline}
 */
public record StatePart(
    @Field(1) Hash prefix,
    @Field(2) int depth,
    @Field(3) int entries,
    @Field(4) Hash hash,
    @Field(5) Optional<Hash> section)
    implements Canonical {
  private static final int MAX_DEPTH = Hash.LENGTH * Byte.SIZE;

  public StatePart {
    boolean empty = hash.equals(StateTree.EMPTY.root().hash());
    checkArgument(
        depth >= 0 && depth <= MAX_DEPTH && entries >= 0 && empty == (entries == 0),
        "inconsistent state part: hash %s at depth %s with %s entries",
        hash,
        depth,
        entries);
  }

  public StatePart(Hash prefix, int depth, int entries, Hash hash) {
    this(prefix, depth, entries, hash, Optional.empty());
  }

  public boolean isSection() {
    return section.isPresent();
  }

  /** Returns the name under which the chunk, or the section's outline, is stored and requested. */
  public Hash storageHash() {
    return section.orElse(hash);
  }

  /** Returns this section's outline, or empty if the bytes are anything else. */
  public Optional<StateOutline> decodeOutline(Bytes content) {
    return section
        .filter(Sha256.plain(content)::equals)
        .flatMap(named -> StateOutline.CODEC.decode(content).toOptional())
        .filter(outline -> outline.matches(this));
  }

  /**
   * The result of verifying a downloaded chunk of state: the subtree built from the chunk's
   * entries, or a rejection.
   */
  public sealed interface Content {
    default Optional<StateNode> node() {
      return this instanceof Right(StateNode made) ? Optional.of(made) : Optional.empty();
    }

    record Right(StateNode made) implements Content {}

    record Wrong(Rejection why) implements Content {}
  }

  /**
   * Verifies that a downloaded chunk holds exactly this subtree's entries. A malformed chunk yields
   * a rejection, never an exception.
   */
  public Content check(StateChunk chunk) {
    List<Leaf> leaves = chunk.leaves();
    // Ascending paths lie between the first and the last, so only those two can be astray.
    boolean astray =
        !leaves.isEmpty()
            && !(containsPath(leaves.getFirst().path()) && containsPath(leaves.getLast().path()));
    if (astray || !StateChunk.arePathsAscending(leaves)) {
      return rejectChunk(
          "a chunk of "
              + leaves.size()
              + " entries that are out of order or outside the requested subtree");
    }
    StateNode node = StateTree.subtree(depth, leaves);
    return node.hash().equals(hash)
        ? new Content.Right(node)
        : rejectChunk("a chunk with hash " + node.hash().brief());
  }

  private Content rejectChunk(String found) {
    return new Content.Wrong(
        Rejection.of("state-wrong-chunk", found, entries + " entries with hash " + hash.brief()));
  }

  private boolean containsPath(Hash path) {
    return StateTree.sharePrefix(path, prefix, depth);
  }
}
