package org.alphadelta.store.chain;

import com.google.common.primitives.Ints;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Empty;
import org.alphadelta.ledger.tree.StateNode.Leaf;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateReader.Descent;
import org.alphadelta.ledger.tree.StateTree;

/**
 * A verified record of the state tree, as {@link PageCache} holds it. Unlike the record on disk
 * ({@link StateNodes}), it includes the hash of every node, so reading it computes no hash. It is
 * one array, which takes a third of the memory of the nodes as objects. Immutable and thread-safe.
 *
 * <p>The nodes are in preorder. Each begins with its tag and its hash. A branch continues with the
 * offset of its second child, and a reference with its record number. A leaf continues with its
 * path, the lengths of its key and value, its key and its value.
 */
final class PackedPage {
  private static final byte EMPTY = 0;
  private static final byte BRANCH = 1;
  private static final byte STORED = 2;
  private static final byte LEAF = 3;

  // Offsets from the start of a node.
  private static final int HASH = 1;
  private static final int BODY = HASH + Hash.LENGTH;
  private static final int FIRST_CHILD = BODY + Integer.BYTES;
  private static final int KEY_LENGTH = BODY + Hash.LENGTH;
  private static final int VALUE_LENGTH = KEY_LENGTH + Integer.BYTES;
  private static final int KEY = VALUE_LENGTH + Integer.BYTES;

  private final byte[] bytes;
  private final boolean hasLeaves;

  /** Packs a node and its descendants, down to those that are stored in other records. */
  PackedPage(StateNode node) {
    this.bytes = new byte[size(node)];
    this.hasLeaves = hasLeaves(node);
    pack(node, 0);
  }

  int size() {
    return bytes.length;
  }

  /** Returns whether the page holds entries, and not only references to other records. */
  boolean hasLeaves() {
    return hasLeaves;
  }

  StateNode node() {
    return unpack(0);
  }

  /** Follows a path to the lowest node of this page, whose top is at {@code depth} in the tree. */
  Descent descend(Hash path, int depth) {
    int at = 0;
    int reached = depth;
    while (bytes[at] == BRANCH) {
      at = StateTree.bit(path, reached++) ? intAt(at + BODY) : at + FIRST_CHILD;
    }
    return new Descent(unpack(at), reached);
  }

  private static int size(StateNode node) {
    return switch (node) {
      case Branch branch -> FIRST_CHILD + size(branch.zero()) + size(branch.one());
      case Stored stored -> BODY + Long.BYTES;
      case Leaf leaf -> KEY + leaf.key().length() + leaf.value().length();
      case Empty empty -> BODY;
    };
  }

  private static boolean hasLeaves(StateNode node) {
    return node instanceof Branch branch
        ? hasLeaves(branch.zero()) || hasLeaves(branch.one())
        : node instanceof Leaf;
  }

  /** Writes a node at an offset, and returns the offset that follows it. */
  private int pack(StateNode node, int at) {
    node.hash().bytes().copyTo(bytes, at + HASH);
    return switch (node) {
      case Branch branch -> {
        bytes[at] = BRANCH;
        int second = pack(branch.zero(), at + FIRST_CHILD);
        putInt(at + BODY, second);
        yield pack(branch.one(), second);
      }
      case Stored stored -> {
        bytes[at] = STORED;
        putLong(at + BODY, stored.number());
        yield at + size(stored);
      }
      case Leaf leaf -> {
        bytes[at] = LEAF;
        leaf.path().bytes().copyTo(bytes, at + BODY);
        putInt(at + KEY_LENGTH, leaf.key().length());
        putInt(at + VALUE_LENGTH, leaf.value().length());
        leaf.key().copyTo(bytes, at + KEY);
        leaf.value().copyTo(bytes, at + KEY + leaf.key().length());
        yield at + size(leaf);
      }
      case Empty empty -> {
        bytes[at] = EMPTY;
        yield at + size(empty);
      }
    };
  }

  private StateNode unpack(int at) {
    return switch (bytes[at]) {
      case BRANCH ->
          new Branch(unpack(at + FIRST_CHILD), unpack(intAt(at + BODY)), hashAt(at + HASH));
      case STORED -> new Stored(longAt(at + BODY), hashAt(at + HASH));
      case LEAF -> {
        int value = at + KEY + intAt(at + KEY_LENGTH);
        yield new Leaf(
            Bytes.between(bytes, at + KEY, value),
            Bytes.between(bytes, value, value + intAt(at + VALUE_LENGTH)),
            hashAt(at + BODY),
            hashAt(at + HASH));
      }
      default -> StateTree.EMPTY.root();
    };
  }

  private Hash hashAt(int at) {
    return new Hash(Bytes.between(bytes, at, at + Hash.LENGTH));
  }

  private void putInt(int at, int value) {
    for (int i = 0; i < Integer.BYTES; i++) {
      bytes[at + i] = (byte) (value >>> Byte.SIZE * (Integer.BYTES - 1 - i));
    }
  }

  private void putLong(int at, long value) {
    putInt(at, (int) (value >>> Integer.SIZE));
    putInt(at + Integer.BYTES, (int) value);
  }

  private int intAt(int at) {
    return Ints.fromBytes(bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]);
  }

  private long longAt(int at) {
    return (long) intAt(at) << Integer.SIZE | Integer.toUnsignedLong(intAt(at + Integer.BYTES));
  }
}
