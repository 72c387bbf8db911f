package org.alphadelta.store.chain;

import java.nio.ByteBuffer;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.TransactionLocation;

/**
 * Keys of a chain's LevelDB: one letter for the kind, then height, hash or number, so that each
 * kind sorts well.
 */
final class BlockKeys {
  static final byte[] ORIGIN = {'m', 'o'};
  static final byte[] HEAD = {'m', 'h'};

  /** The proof of the split, from its block on. */
  static final byte[] SPLIT = {'m', 's'};

  /** The height up to which blocks were deleted. */
  static final byte[] PRUNED = {'m', 'p'};

  /** The height up to which replaced nodes of the state were deleted. */
  static final byte[] DROPPED = {'m', 'd'};

  private BlockKeys() {}

  static byte[] block(long height) {
    return numbered('b', height);
  }

  static byte[] header(long height) {
    return numbered('h', height);
  }

  static byte[] heightOf(Hash block) {
    return named('i', block);
  }

  static byte[] transaction(Hash id) {
    return named('t', id);
  }

  static byte[] committee(Hash hash) {
    return named('c', hash);
  }

  /** The references to the roots of the state's trees after a block. */
  static byte[] stateRoots(long height) {
    return numbered('r', height);
  }

  /** The numbers of the nodes that a block replaced. */
  static byte[] replacedNodes(long height) {
    return numbered('x', height);
  }

  /** A node of the tree of a mapping, which is named by its place among all. */
  static byte[] stateNode(int mapping, long number) {
    return ByteBuffer.allocate(2 + Long.BYTES)
        .put((byte) 's')
        .put((byte) mapping)
        .putLong(number)
        .array();
  }

  static byte[] number(long height) {
    return ByteBuffer.allocate(Long.BYTES).putLong(0, height).array();
  }

  static long number(byte[] value) {
    return ByteBuffer.wrap(value).getLong();
  }

  static byte[] place(TransactionLocation place) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
        .putLong(place.height())
        .putInt(place.index())
        .array();
  }

  static TransactionLocation place(byte[] value) {
    ByteBuffer place = ByteBuffer.wrap(value);
    return new TransactionLocation(place.getLong(), place.getInt());
  }

  private static byte[] numbered(char kind, long height) {
    return ByteBuffer.allocate(1 + Long.BYTES).put((byte) kind).putLong(height).array();
  }

  private static byte[] named(char kind, Hash hash) {
    return ByteBuffer.allocate(1 + Hash.LENGTH)
        .put((byte) kind)
        .put(hash.bytes().toArray())
        .array();
  }
}
