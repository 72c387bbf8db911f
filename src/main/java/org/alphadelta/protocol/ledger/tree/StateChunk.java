package org.alphadelta.protocol.ledger.tree;

import java.util.ArrayList;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Empty;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;

/**
 * The unit in which chain state is sent to peers: all entries of one subtree of a {@link
 * StateTree}, ordered by the hashes of their keys. A {@link StatePart} identifies the subtree.
 */
@Encoded(maxBytes = StateChunk.MAX_BYTES)
public record StateChunk(@Field(value = 1, max = MAX_ENTRIES) List<Entry> entries)
    implements Canonical {
  /** The maximum total size of a chunk's keys and values in bytes, unless it has a single entry. */
  public static final int CONTENT_BYTES = 192 * 1024;

  /**
   * The size limit of an encoded chunk in bytes. It is twice the content limit, to leave space for
   * the encoding's overhead or for a single large value.
   */
  public static final int MAX_BYTES = 2 * CONTENT_BYTES;

  /**
   * The maximum number of entries in a chunk. It follows from the chunk's size limit, because every
   * key has at least 32 bytes.
   */
  private static final int MAX_ENTRIES = CONTENT_BYTES / 32;

  /** The most heap, in bytes, that a decoded chunk takes beside its keys and values. */
  public static final int MAX_OBJECT_BYTES = 112 * MAX_ENTRIES;

  /** A key in UTF-8 and the canonical bytes of its value. */
  @Encoded(name = "state entry", maxBytes = MAX_BYTES)
  public record Entry(@Field(1) Bytes key, @Field(2) Bytes value) implements Canonical {}

  public static final Codec<StateChunk> CODEC = Codec.of(StateChunk.class);

  public StateChunk {
    entries = List.copyOf(entries);
  }

  static StateChunk of(List<Leaf> leaves) {
    return new StateChunk(
        leaves.stream().map(leaf -> new Entry(leaf.key(), leaf.value())).toList());
  }

  List<Leaf> leaves() {
    List<Leaf> leaves = new ArrayList<>(entries.size());
    for (Entry entry : entries) {
      leaves.add(Leaf.of(entry.key(), entry.value()));
    }
    return leaves;
  }

  /**
   * Returns whether the entries form a subtree with this hash at any depth. Such a chunk is the
   * right answer to a request for that hash, even if the requester's tree has it in a wrong place.
   */
  public boolean hashesTo(Hash hash) {
    List<Leaf> leaves = leaves();
    if (leaves.size() < 2) {
      return StateTree.subtree(0, leaves).hash().equals(hash);
    }
    if (!arePathsAscending(leaves)) {
      return false;
    }
    Hash path = leaves.getFirst().path();
    int depth = StateTree.commonPrefixBits(path, leaves.getLast().path());
    StateNode node = StateTree.subtree(depth, leaves);
    while (depth > 0 && !node.hash().equals(hash)) {
      depth--;
      node =
          StateTree.isBitSet(path, depth)
              ? Branch.of(new Empty(), node)
              : Branch.of(node, new Empty());
    }
    return node.hash().equals(hash);
  }

  /** Returns whether the paths of the leaves are strictly ascending. */
  static boolean arePathsAscending(List<Leaf> leaves) {
    for (int i = 1; i < leaves.size(); i++) {
      if (leaves.get(i - 1).path().compareTo(leaves.get(i).path()) >= 0) {
        return false;
      }
    }
    return true;
  }
}
