package org.alphadelta.ledger.tree;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;

/** A node of a {@link StateTree}; nodes never change and are shared by all trees that hold them. */
public sealed interface StateNode {
  Bytes LEAF = Bytes.of((byte) 0);
  Bytes BRANCH = Bytes.of((byte) 1);

  Hash hash();

  /** What is above no entry: 32 zero bytes. */
  record Empty() implements StateNode {
    private static final Hash ZERO = Hash.of(new byte[Hash.LENGTH]);

    @Override
    public Hash hash() {
      return ZERO;
    }
  }

  /** An entry. {@code path}, the hash of its key, leads from the root to it, highest bit first. */
  record Leaf(Bytes key, Bytes value, Hash path, Hash hash) implements StateNode {
    public static Leaf of(Bytes key, Bytes value) {
      Hash path = Sha256.plain(key);
      return new Leaf(key, value, path, hash(path, Sha256.plain(value)));
    }

    public static Hash hash(Hash path, Hash value) {
      return Sha256.plain(LEAF, path.bytes(), value.bytes());
    }
  }

  /** Two or more entries: {@code zero} holds those whose path has 0 at this depth. */
  record Branch(StateNode zero, StateNode one, Hash hash) implements StateNode {
    public static Branch of(StateNode zero, StateNode one) {
      return new Branch(zero, one, hash(zero.hash(), one.hash()));
    }

    public static Hash hash(Hash zero, Hash one) {
      return Sha256.plain(BRANCH, zero.bytes(), one.bytes());
    }
  }

  /** A leaf or branch that a store keeps under this number, and which is read when it is needed. */
  record Stored(long number, Hash hash) implements StateNode {}
}
