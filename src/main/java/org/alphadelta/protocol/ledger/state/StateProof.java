package org.alphadelta.protocol.ledger.state;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Family;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.tree.StateKey;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * A Merkle proof that a state key has a given value, or no value, under a block's state root.
 *
 * @param end the node at which the key's path ends in the Merkle tree of its mapping (key-value
 *     table)
 * @param siblings the sibling hashes along that path, from the root down
 * @param mappings the tree roots of all mappings, in the order of {@link Mappings#of}
 */
public record StateProof(StateKey at, End end, List<Hash> siblings, List<Hash> mappings)
    implements Canonical {
  private static final int MAX_SIBLINGS = Hash.LENGTH * Byte.SIZE;
  private static final int MAX_MAPPINGS = 16;

  /** The size limit of a state proof in bytes, not counting the value that it proves. */
  private static final int PATH_BYTES = 16 * Codec.SMALL_BYTES;

  public static final Codec<StateProof> CODEC =
      Codec.of(Fields.class, "state proof", Committee.MAX_BYTES + PATH_BYTES)
          .as(
              read ->
                  new StateProof(
                      new StateKey(read.program, read.mapping, read.key),
                      read.end,
                      read.siblings,
                      read.mappings),
              p ->
                  new Fields(
                      p.at.program(), p.at.mapping(), p.at.key(), p.end, p.siblings, p.mappings));

  private record Fields(
      @Field(1) String program,
      @Field(2) String mapping,
      @Field(3) String key,
      @Field(4) End end,
      @Field(value = 7, max = MAX_SIBLINGS) List<Hash> siblings,
      @Field(value = 8, max = MAX_MAPPINGS) List<Hash> mappings) {}

  /**
   * The node at which the search for a key ends in the Merkle tree: the key's own leaf, another
   * key's leaf, or an empty node.
   */
  public sealed interface End extends Canonical {
    Family<End> FAMILY =
        Family.of(End.class)
            .with(4, Entry.class)
            .with(5, Other.class)
            .with(6, Nothing.class)
            .build();
  }

  /**
   * The search through the Merkle tree ends at the requested key's own leaf. {@code value} is the
   * canonical encoding of the key's value.
   */
  @Encoded(name = "state proof entry", maxBytes = Committee.MAX_BYTES + Codec.SMALL_BYTES)
  public record Entry(@Field(1) Bytes value) implements End {}

  /**
   * The search through the Merkle tree ends at another key's leaf, which proves that the requested
   * key has no value. {@code key} and {@code value} are the hashes of that leaf's key and value.
   */
  @Encoded(name = "state proof other")
  public record Other(@Field(1) Hash key, @Field(2) Hash value) implements End {}

  /**
   * The search through the Merkle tree ends at an empty node, which proves that the requested key
   * has no value.
   */
  @Encoded(name = "state proof nothing")
  public record Nothing() implements End {}

  public StateProof {
    siblings = List.copyOf(siblings);
    mappings = List.copyOf(mappings);
  }

  /** Returns the proven value, or empty if this is a proof of absence. */
  public Optional<Bytes> value() {
    return end instanceof Entry(Bytes value) ? Optional.of(value) : Optional.empty();
  }

  /**
   * Verifies the proof against a state root, which the caller must take from a certified header. A
   * malformed proof returns false and never throws.
   */
  public boolean verify(Hash stateRoot) {
    return Mappings.treeKey(at).filter(key -> verify(stateRoot, Sha256.plain(key))).isPresent();
  }

  private boolean verify(Hash stateRoot, Hash path) {
    List<String> names = Mappings.of(at.program());
    int mapping = names.indexOf(at.mapping());
    return mapping >= 0
        && names.size() == mappings.size()
        && siblings.size() <= MAX_SIBLINGS
        && isNotForgedAbsence(path)
        && computeTreeRoot(path).equals(mappings.get(mapping))
        && Mappings.stateRoot(at.program(), mappings).equals(stateRoot);
  }

  /**
   * Returns false for a forged proof of absence, which presents the requested key's own leaf as
   * another key's leaf.
   */
  private boolean isNotForgedAbsence(Hash path) {
    return !(end instanceof Other other) || !other.key().equals(path);
  }

  /**
   * Recomputes the root of the Merkle tree that holds the key, hashing upwards from the proof's end
   * node with its sibling hashes.
   */
  private Hash computeTreeRoot(Hash path) {
    Hash hash =
        switch (end) {
          case Entry entry -> StateNode.Leaf.hash(path, Sha256.plain(entry.value()));
          case Other other -> StateNode.Leaf.hash(other.key(), other.value());
          case Nothing nothing -> new StateNode.Empty().hash();
        };
    for (int depth = siblings.size() - 1; depth >= 0; depth--) {
      Hash sibling = siblings.get(depth);
      hash =
          StateTree.isBitSet(path, depth)
              ? StateNode.Branch.hash(sibling, hash)
              : StateNode.Branch.hash(hash, sibling);
    }
    return hash;
  }
}
