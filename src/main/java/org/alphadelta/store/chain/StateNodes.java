package org.alphadelta.store.chain;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateNode.Branch;
import org.alphadelta.ledger.tree.StateNode.Empty;
import org.alphadelta.ledger.tree.StateNode.Leaf;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateReader;
import org.alphadelta.ledger.tree.StateTree;

/**
 * The storage format of state tree nodes. A record is either a large leaf or a page. A page holds a
 * few tree levels in preorder and ends in empty nodes, small leaves or references to other records.
 * A reference is an 8-byte number and a hash, both zero for an empty node.
 */
final class StateNodes {
  /**
   * A large leaf: the key length (2 bytes), the key, and then the value up to the end of the
   * record.
   */
  private static final byte LEAF = 0;

  /** A branch whose children are both references. */
  private static final byte REFERENCES = 1;

  /** A branch, followed by both children. */
  private static final byte BRANCH = 2;

  /** A small leaf: the key and the value, each prefixed by a 1-byte length. */
  private static final byte SMALL_LEAF = 3;

  private static final byte STORED = 4;
  private static final byte EMPTY = 5;

  /** The number of branch levels in a page, so a page has at most 16 children. */
  static final int PAGE_LEVELS = 4;

  /**
   * The maximum size of a small leaf's key and value. Such a leaf is rewritten whenever its page
   * changes.
   */
  private static final int SMALL_BYTES = 128;

  private static final int PAGE_BYTES = (SMALL_BYTES + 4) << PAGE_LEVELS;
  private static final int REFERENCE = Long.BYTES + Hash.LENGTH;

  private StateNodes() {}

  /** Encodes the references to the tree roots, in order. */
  static byte[] roots(List<StateNode> roots) {
    ByteBuffer bytes = ByteBuffer.allocate(roots.size() * REFERENCE);
    roots.forEach(root -> put(bytes, root));
    return bytes.array();
  }

  /**
   * Decodes the output of {@link #roots} into trees whose nodes are read on demand. {@code readers}
   * takes the index of the tree.
   */
  static List<StateTree> trees(byte[] roots, IntFunction<StateReader> readers) {
    ByteBuffer bytes = ByteBuffer.wrap(roots);
    List<StateTree> trees = new ArrayList<>();
    while (bytes.hasRemaining()) {

      trees.add(StateTree.stored(reference(bytes), readers.apply(trees.size())));
    }
    return trees;
  }

  /** Returns whether a leaf can be stored inside a page. Every account can. */
  static boolean isSmall(Leaf leaf) {
    return leaf.key().length() + leaf.value().length() <= SMALL_BYTES;
  }

  /** Encodes a large leaf, or the page that starts at this node. */
  static byte[] encode(StateNode node) {
    if (node instanceof Leaf leaf) {
      return ByteBuffer.allocate(1 + Short.BYTES + leaf.key().length() + leaf.value().length())
          .put(LEAF)
          .putShort((short) leaf.key().length())
          .put(leaf.key().toArray())
          .put(leaf.value().toArray())
          .array();
    }
    ByteBuffer page = ByteBuffer.allocate(PAGE_BYTES);
    write(page, node);
    return Arrays.copyOf(page.array(), page.position());
  }

  private static void write(ByteBuffer page, StateNode node) {
    switch (node) {
      case Branch branch when branch.zero() instanceof Stored && branch.one() instanceof Stored -> {
        put(page.put(REFERENCES), branch.zero());
        put(page, branch.one());
      }
      case Branch branch -> {
        write(page.put(BRANCH), branch.zero());
        write(page, branch.one());
      }
      case Leaf leaf -> {
        page.put(SMALL_LEAF).put((byte) leaf.key().length()).put(leaf.key().toArray());
        page.put((byte) leaf.value().length()).put(leaf.value().toArray());
      }
      case Stored stored -> put(page.put(STORED), stored);
      case Empty empty -> page.put(EMPTY);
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
              take(bytes, Short.toUnsignedInt(bytes.getShort())), take(bytes, bytes.remaining()));
      case REFERENCES -> Branch.of(reference(bytes), reference(bytes));
      case BRANCH -> Branch.of(read(bytes), read(bytes));
      case SMALL_LEAF ->
          Leaf.of(
              take(bytes, Byte.toUnsignedInt(bytes.get())),
              take(bytes, Byte.toUnsignedInt(bytes.get())));
      case STORED -> reference(bytes);
      case EMPTY -> StateTree.EMPTY.root();
      default -> throw new IllegalArgumentException("a state node has the unknown kind " + kind);
    };
  }

  private static Bytes take(ByteBuffer bytes, int length) {
    int from = bytes.position();
    bytes.position(from + length); // throws if the length exceeds the record
    return Bytes.between(bytes.array(), from, from + length);
  }

  private static void put(ByteBuffer bytes, StateNode child) {
    long number =
        switch (child) {
          case Stored stored -> stored.number();
          case Empty empty -> 0;
          case Leaf leaf ->
              throw new IllegalStateException(
                  "cannot refer to a node that is not stored yet: " + leaf);
          case Branch branch ->
              throw new IllegalStateException(
                  "cannot refer to a node that is not stored yet: " + branch);
        };
    bytes.putLong(number).put(child.hash().bytes().toArray());
  }

  private static StateNode reference(ByteBuffer bytes) {
    long number = bytes.getLong();
    Hash hash = new Hash(take(bytes, Hash.LENGTH));
    return number == 0 ? new Empty() : new Stored(number, hash);
  }
}
