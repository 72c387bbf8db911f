package org.alphadelta.store.chain;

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
 * How the nodes of state trees are stored. A record is a large leaf, or a page: a few levels of a
 * tree in preorder, which end in nothing, in small leaves or in references to other records. A
 * reference is a number of eight bytes and a hash, both zero for nothing.
 */
final class StateNodes {
  /** The length of the key in two bytes, the key, and the value up to the end of the record. */
  private static final byte LEAF = 0;

  /** A branch of two references. */
  private static final byte REFERENCES = 1;

  /** A branch, followed by both children. */
  private static final byte BRANCH = 2;

  /** Key and value, each after its length in one byte. */
  private static final byte SMALL_LEAF = 3;

  private static final byte STORED = 4;
  private static final byte EMPTY = 5;

  /** Levels of branches in a page, which so has sixteen children at most. */
  static final int PAGE_LEVELS = 4;

  /** Key and value of a leaf in a page, which is written again with each neighbour. Bytes. */
  private static final int SMALL_BYTES = 128;

  private static final int PAGE_BYTES = (SMALL_BYTES + 4) << PAGE_LEVELS;
  private static final int REFERENCE = Long.BYTES + Hash.LENGTH;

  private StateNodes() {}

  /** The references to the roots of trees, in their order. */
  static byte[] roots(List<StateNode> roots) {
    ByteBuffer bytes = ByteBuffer.allocate(roots.size() * REFERENCE);
    roots.forEach(root -> put(bytes, root));
    return bytes.array();
  }

  /**
   * The trees of {@link #roots}, whose nodes are read when they are needed; a mapping is named by
   * its place among all.
   */
  static List<StateTree> trees(byte[] roots, IntFunction<StateReader> readers) {
    ByteBuffer bytes = ByteBuffer.wrap(roots);
    List<StateTree> trees = new ArrayList<>();
    while (bytes.hasRemaining()) {

      trees.add(StateTree.stored(reference(bytes), readers.apply(trees.size())));
    }
    return trees;
  }

  /** Whether a leaf may be part of a page; every account may. */
  static boolean isSmall(Leaf leaf) {
    return leaf.key().length() + leaf.value().length() <= SMALL_BYTES;
  }

  /** The bytes of a leaf, or of the top of a page. */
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
   * Reads a node and its hash.
   *
   * @throws IllegalArgumentException when these are not the bytes of a node with the hash that
   *     {@code expected} names
   */
  static StateNode decode(byte[] node, Stored expected) {
    StateNode read;
    try {
      read = read(ByteBuffer.wrap(node));
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("node " + expected.number() + " ends too early", e);
    }
    if (!read.hash().equals(expected.hash())) {
      throw new IllegalArgumentException(
          "node "
              + expected.number()
              + " has hash "
              + read.hash()
              + ", expected "
              + expected.hash());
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
      default -> throw new IllegalArgumentException("found a node of kind " + kind);
    };
  }

  private static Bytes take(ByteBuffer bytes, int length) {
    int from = bytes.position();
    bytes.position(from + length); // refuses what is beyond the end
    return Bytes.between(bytes.array(), from, from + length);
  }

  private static void put(ByteBuffer bytes, StateNode child) {
    long number =
        switch (child) {
          case Stored stored -> stored.number();
          case Empty empty -> 0;
          case Leaf leaf -> throw new IllegalStateException("not stored yet: " + leaf);
          case Branch branch -> throw new IllegalStateException("not stored yet: " + branch);
        };
    bytes.putLong(number).put(child.hash().bytes().toArray());
  }

  private static StateNode reference(ByteBuffer bytes) {
    long number = bytes.getLong();
    Hash hash = new Hash(take(bytes, Hash.LENGTH));
    return number == 0 ? new Empty() : new Stored(number, hash);
  }
}
