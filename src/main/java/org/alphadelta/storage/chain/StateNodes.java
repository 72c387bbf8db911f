package org.alphadelta.storage.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Empty;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.protocol.ledger.tree.StateReader;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * The format in which state tree nodes are stored. A record holds either one large leaf or a page,
 * which is a subtree of a few levels, written in preorder. The lowest nodes of a page are empty
 * nodes, small leaves, or references to other records. A reference consists of an 8-byte record
 * number and a hash.
 */
public final class StateNodes {
  /**
   * The tag of a leaf that is stored as its own record. It is followed by the key length (2 bytes),
   * the key and the value.
   */
  static final byte LEAF = 0;

  /**
   * The tag of a branch whose two children are stored in other records. It is followed by the
   * record number and hash of each child.
   */
  static final byte REFERENCES = 1;

  /** The tag of a branch that is followed directly by the encodings of its two children. */
  static final byte BRANCH = 2;

  /**
   * The tag of a leaf that is stored inside its parent's record. It is followed by the key and the
   * value, each prefixed by a 1-byte length.
   */
  static final byte SMALL_LEAF = 3;

  static final byte STORED = 4;
  static final byte EMPTY = 5;

  /**
   * The number of levels of the binary state tree that are stored together in one record, called a
   * page. A page therefore has at most 16 children.
   */
  static final int PAGE_LEVELS = 4;

  /**
   * The maximum combined size in bytes of the key and value of a leaf that is stored inside its
   * parent's record. The limit is low because such a leaf is rewritten whenever that record
   * changes.
   */
  private static final int SMALL_BYTES = 128;

  static final int REFERENCE = Long.BYTES + Hash.LENGTH;

  /** An encoded record with its number. Nobody may change the array. */
  public record Page(long number, byte[] bytes) {}

  private StateNodes() {}

  /** Returns the root of the accounts tree from the output of {@link #encodeRoots}. */
  public static StateNode decodeAccountsRoot(byte[] roots) {
    return readReference(ByteBuffer.wrap(roots));
  }

  /** Encodes the record number and hash of each state tree root, in order. */
  static byte[] encodeRoots(List<StateNode> roots) {
    ByteBuffer bytes = ByteBuffer.allocate(roots.size() * REFERENCE);
    roots.forEach(root -> putReference(bytes, root));
    return bytes.array();
  }

  /**
   * Decodes the output of {@link #encodeRoots} into state trees whose nodes are read on demand.
   * {@code readers} returns the node reader for the tree with a given index.
   */
  static List<StateTree> decodeTrees(byte[] roots, IntFunction<StateReader> readers) {
    ByteBuffer bytes = ByteBuffer.wrap(roots);
    List<StateTree> trees = new ArrayList<>();
    while (bytes.hasRemaining()) {

      trees.add(StateTree.ofStored(readReference(bytes), readers.apply(trees.size())));
    }
    return trees;
  }

  /**
   * Returns whether a leaf is small enough to be stored inside its parent's record. This is true
   * for every leaf that holds an account.
   */
  static boolean isSmall(Leaf leaf) {
    return leaf.key().length() + leaf.value().length() <= SMALL_BYTES;
  }

  /**
   * Encodes one record of the state tree. A leaf is encoded alone. A branch is encoded together
   * with its descendants, down to those that are stored in other records.
   */
  static byte[] encode(StateNode node) {
    if (node instanceof Leaf leaf) {
      return ByteBuffer.allocate(1 + Short.BYTES + leaf.key().length() + leaf.value().length())
          .put(LEAF)
          .putShort((short) leaf.key().length())
          .put(leaf.key().toArray())
          .put(leaf.value().toArray())
          .array();
    }
    ByteBuffer page = ByteBuffer.allocate(encodedSize(node));
    write(page, node);
    return page.array();
  }

  /** Returns the number of bytes that {@link #write} writes. */
  private static int encodedSize(StateNode node) {
    if (node instanceof Branch branch) {
      return hasTwoStoredChildren(branch)
          ? 1 + 2 * REFERENCE
          : 1 + encodedSize(branch.zero()) + encodedSize(branch.one());
    }
    if (node instanceof PackedPage.Subtree subtree) {
      return subtree.length();
    }
    if (node instanceof Leaf leaf) {
      return 3 + leaf.key().length() + leaf.value().length();
    }
    return node instanceof Stored ? 1 + REFERENCE : 1;
  }

  private static boolean hasTwoStoredChildren(Branch branch) {
    return branch.zero() instanceof Stored && branch.one() instanceof Stored;
  }

  private static void write(ByteBuffer page, StateNode node) {
    if (node instanceof Branch branch) {
      if (hasTwoStoredChildren(branch)) {
        putReference(page.put(REFERENCES), branch.zero());
        putReference(page, branch.one());
      } else {
        write(page.put(BRANCH), branch.zero());
        write(page, branch.one());
      }
    } else if (node instanceof PackedPage.Subtree subtree) {
      subtree.copyTo(page);
    } else if (node instanceof Leaf leaf) {
      putBytes(page.put(SMALL_LEAF).put((byte) leaf.key().length()), leaf.key());
      putBytes(page.put((byte) leaf.value().length()), leaf.value());
    } else if (node instanceof Empty) {
      page.put(EMPTY);
    } else {
      putReference(page.put(STORED), node);
    }
  }

  /**
   * Decodes a node and verifies its hash.
   *
   * @throws IllegalArgumentException if the bytes are not a node with the hash of {@code expected}
   */
  static StateNode decode(byte[] node, Stored expected) {
    StateNode read;
    try {
      read = read(ByteBuffer.wrap(node));
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("state node " + expected.number() + " is truncated", e);
    }
    if (!read.hash().equals(expected.hash())) {
      throw new IllegalArgumentException(
          lenientFormat(
              "state node %s has hash %s, expected %s",
              expected.number(), read.hash(), expected.hash()));
    }
    return read;
  }

  private static StateNode read(ByteBuffer bytes) {
    byte kind = bytes.get();
    return switch (kind) {
      case LEAF ->
          Leaf.of(
              readBytes(bytes, Short.toUnsignedInt(bytes.getShort())),
              readBytes(bytes, bytes.remaining()));
      case REFERENCES -> Branch.of(readReference(bytes), readReference(bytes));
      case BRANCH -> Branch.of(read(bytes), read(bytes));
      case SMALL_LEAF ->
          Leaf.of(
              readBytes(bytes, Byte.toUnsignedInt(bytes.get())),
              readBytes(bytes, Byte.toUnsignedInt(bytes.get())));
      case STORED -> readReference(bytes);
      case EMPTY -> StateTree.EMPTY.root();
      default -> throw new IllegalArgumentException("a state node has the unknown kind " + kind);
    };
  }

  private static Bytes readBytes(ByteBuffer bytes, int length) {
    int from = bytes.position();
    bytes.position(from + length); // throws if the length exceeds the record
    return Bytes.copyOfRange(bytes.array(), from, from + length);
  }

  private static void putReference(ByteBuffer bytes, StateNode child) {
    if (!(child instanceof Stored || child instanceof Empty)) {
      throw new UnsafeState("cannot refer to a node that is not stored yet: " + child);
    }
    long number = child instanceof Stored stored ? stored.number() : 0;
    putBytes(bytes.putLong(number), child.hash().bytes());
  }

  private static void putBytes(ByteBuffer bytes, Bytes content) {
    content.copyTo(bytes.array(), bytes.position());
    bytes.position(bytes.position() + content.length());
  }

  private static StateNode readReference(ByteBuffer bytes) {
    long number = bytes.getLong();
    Hash hash = new Hash(readBytes(bytes, Hash.LENGTH));
    return number == 0 ? new Empty() : new Stored(number, hash);
  }
}
