package org.alphadelta.protocol.ledger.tree;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/** A node of a {@link StateTree}. Nodes are immutable and shared between versions of a tree. */
public sealed interface StateNode {
  Bytes LEAF = Bytes.of((byte) 0);
  Bytes BRANCH = Bytes.of((byte) 1);

  Hash hash();

  /** An empty subtree. Its hash is 32 zero bytes. */
  record Empty() implements StateNode {
    private static final Hash ZERO = Hash.of(new byte[Hash.LENGTH]);

    @Override
    public Hash hash() {
      return ZERO;
    }
  }

  /**
   * A leaf of the state tree, which holds one key and its value. {@code path} is the hash of the
   * key. Its bits, highest first, choose the branches from the root to this leaf.
   */
  record Leaf(Bytes key, Bytes value, Hash path, Hash hash) implements StateNode {
    public static Leaf of(Bytes key, Bytes value) {
      Hash path = Sha256.plain(key);
      return new Leaf(key, value, path, hash(path, Sha256.plain(value)));
    }

    public static Hash hash(Hash path, Hash value) {
      return Sha256.plain(LEAF, path.bytes(), value.bytes());
    }
  }

  /**
   * An inner node of the state tree, with two or more entries below it. {@code zero} holds the
   * entries whose key hash has a 0 bit at this depth, and {@code one} holds the others.
   */
  record Branch(StateNode zero, StateNode one, Hash hash) implements StateNode {
    public static Branch of(StateNode zero, StateNode one) {
      return new Branch(zero, one, hash(zero.hash(), one.hash()));
    }

    public static Hash hash(Hash zero, Hash one) {
      return Sha256.plain(BRANCH, zero.bytes(), one.bytes());
    }
  }

  /**
   * A placeholder for a leaf or branch that is on disk and is loaded on demand. {@code number}
   * identifies the tree node in the store.
   */
  record Stored(long number, Hash hash) implements StateNode {}

  /**
   * A leaf or branch that has been loaded and verified, but is still encoded. An update unfolds
   * only the nodes on its paths, and the store copies the bytes of the others.
   */
  non-sealed interface Folded extends StateNode {
    /** Returns the leaf or branch. A branch's children may be folded in turn. */
    StateNode unfold();
  }
}
