package org.alphadelta.storage.chain;

import java.nio.ByteBuffer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Folded;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.protocol.ledger.tree.StateReader.Descent;
import org.alphadelta.protocol.ledger.tree.StateTree;

/**
 * A verified record of the state tree, as {@link PageCache} holds it: the bytes on disk ({@link
 * StateNodes}) and an index. Immutable and thread-safe.
 *
 * <p>The index has an entry for each leaf and branch, in preorder: its hash, and the lengths of its
 * subtree in the record and in the index, in two bytes each. The next version of the page can thus
 * copy an unchanged subtree without decoding or hashing it. Below, {@code at} is the offset of a
 * node's tag, and {@code entry} that of its entry.
 */
final class PackedPage {
  private static final int RECORD_LENGTH = Hash.LENGTH;
  private static final int INDEX_LENGTH = RECORD_LENGTH + Short.BYTES;
  private static final int ENTRY = INDEX_LENGTH + Short.BYTES;

  /** The array begins with the offset of the index, and the record follows. */
  private static final int TOP = Integer.BYTES;

  private final byte[] bytes;
  private final int topEntry;

  /** A leaf or branch inside a page. */
  record Subtree(PackedPage page, int at, int entry) implements Folded {
    @Override
    public Hash hash() {
      return page.hashAt(entry);
    }

    @Override
    public StateNode unfold() {
      return page.decodeNodeAt(at, entry);
    }

    int length() {
      return page.recordLength(at, entry);
    }

    void copyTo(ByteBuffer target) {
      target.put(page.bytes, at, length());
    }
  }

  /** Indexes a record, which is the encoding of {@code node}. */
  PackedPage(byte[] record, StateNode node) {
    this.topEntry = TOP + record.length;
    this.bytes = new byte[topEntry + indexLengthOf(node)];
    putShort(0, topEntry >>> Short.SIZE);
    putShort(Short.BYTES, topEntry);
    System.arraycopy(record, 0, bytes, TOP, record.length);
    fillIndex(node, TOP, topEntry);
  }

  /**
   * Wraps an array that {@link #copyTo} has filled. It must not change while the page or its folded
   * nodes are in use.
   */
  PackedPage(byte[] bytes) {
    this.bytes = bytes;
    this.topEntry = (shortAt(0) << Short.SIZE) | shortAt(Short.BYTES);
  }

  int size() {
    return bytes.length;
  }

  void copyTo(byte[] target) {
    System.arraycopy(bytes, 0, target, 0, bytes.length);
  }

  /** Returns whether the page holds entries, and not only references to other records. */
  boolean hasLeaves() {
    int at = TOP;
    while (at < topEntry && !isLeaf(at)) {
      at += ownLength(at);
    }
    return at < topEntry;
  }

  /** Returns the top node, whose children are folded. */
  StateNode topNode() {
    return decodeNodeAt(TOP, topEntry);
  }

  /**
   * Follows a path to the lowest node of this page, whose top is at {@code depth} in the tree. That
   * node does not refer to the page.
   */
  Descent descend(Hash path, int depth) {
    int at = TOP;
    int entry = topEntry;
    int reached = depth;
    while (bytes[at] == StateNodes.BRANCH) {
      at++;
      entry += ENTRY;
      if (StateTree.isBitSet(path, reached++)) {
        int skipped = recordLength(at, entry);
        entry += indexLength(at, entry);
        at += skipped;
      }
    }
    if (bytes[at] == StateNodes.REFERENCES) {
      int skipped = StateTree.isBitSet(path, reached) ? StateNodes.REFERENCE : 0;
      return new Descent(referenceAt(at + 1 + skipped), reached + 1);
    }
    return new Descent(isLeaf(at) ? decodeNodeAt(at, entry) : lazyNodeAt(at, entry), reached);
  }

  private static int indexLengthOf(StateNode node) {
    if (node instanceof Branch branch) {
      return ENTRY + indexLengthOf(branch.zero()) + indexLengthOf(branch.one());
    }
    if (node instanceof Subtree old) {
      return old.page.shortAt(old.entry + INDEX_LENGTH);
    }
    return node instanceof Leaf ? ENTRY : 0;
  }

  private void fillIndex(StateNode node, int at, int entry) {
    if (node instanceof Subtree old) {
      System.arraycopy(old.page.bytes, old.entry, bytes, entry, indexLengthOf(old));
    } else if (hasEntry(at)) {
      int end = at + ownLength(at);
      int next = entry + ENTRY;
      if (bytes[at] == StateNodes.BRANCH && node instanceof Branch branch) {
        for (int side = 0; side < 2; side++) {
          fillIndex(side == 0 ? branch.zero() : branch.one(), end, next);
          int length = recordLength(end, next);
          next += indexLength(end, next);
          end += length;
        }
      }
      node.hash().bytes().copyTo(bytes, entry);
      // Only a large leaf can overflow this. It has its own record, so nothing skips or copies it.
      putShort(entry + RECORD_LENGTH, end - at);
      putShort(entry + INDEX_LENGTH, next - entry);
    }
  }

  private boolean isLeaf(int at) {
    return bytes[at] == StateNodes.SMALL_LEAF || bytes[at] == StateNodes.LEAF;
  }

  private boolean hasEntry(int at) {
    return bytes[at] != StateNodes.STORED && bytes[at] != StateNodes.EMPTY;
  }

  /** Returns the distance from a tag to the next tag. */
  private int ownLength(int at) {
    return switch (bytes[at]) {
      case StateNodes.LEAF -> topEntry - at;
      case StateNodes.SMALL_LEAF -> fieldEnd(fieldEnd(at + 1)) - at;
      case StateNodes.REFERENCES -> 1 + 2 * StateNodes.REFERENCE;
      case StateNodes.STORED -> 1 + StateNodes.REFERENCE;
      default -> 1;
    };
  }

  /** Returns the end of a small leaf's key or value, given the offset of its length. */
  private int fieldEnd(int field) {
    return field + 1 + Byte.toUnsignedInt(bytes[field]);
  }

  private int recordLength(int at, int entry) {
    return hasEntry(at) ? shortAt(entry + RECORD_LENGTH) : ownLength(at);
  }

  private int indexLength(int at, int entry) {
    return hasEntry(at) ? shortAt(entry + INDEX_LENGTH) : 0;
  }

  private StateNode lazyNodeAt(int at, int entry) {
    return switch (bytes[at]) {
      case StateNodes.STORED -> referenceAt(at + 1);
      case StateNodes.EMPTY -> StateTree.EMPTY.root();
      default -> new Subtree(this, at, entry);
    };
  }

  private StateNode decodeNodeAt(int at, int entry) {
    Hash hash = hashAt(entry);
    int body = at + 1;
    int next = entry + ENTRY;
    return switch (bytes[at]) {
      case StateNodes.BRANCH ->
          new Branch(
              lazyNodeAt(body, next),
              lazyNodeAt(body + recordLength(body, next), next + indexLength(body, next)),
              hash);
      case StateNodes.REFERENCES ->
          new Branch(referenceAt(body), referenceAt(body + StateNodes.REFERENCE), hash);
      default -> {
        boolean isSmall = bytes[at] == StateNodes.SMALL_LEAF;
        int start = body + (isSmall ? 1 : Short.BYTES);
        int end = isSmall ? fieldEnd(body) : start + shortAt(body);
        Bytes key = Bytes.copyOfRange(bytes, start, end);
        Bytes value = Bytes.copyOfRange(bytes, isSmall ? end + 1 : end, at + ownLength(at));
        yield new Leaf(key, value, Sha256.plain(key), hash);
      }
    };
  }

  private StateNode referenceAt(int at) {
    long number = 0;
    for (int i = 0; i < Long.BYTES; i++) {
      number = (number << Byte.SIZE) | Byte.toUnsignedLong(bytes[at + i]);
    }
    return number == 0 ? StateTree.EMPTY.root() : new Stored(number, hashAt(at + Long.BYTES));
  }

  private Hash hashAt(int at) {
    return new Hash(Bytes.copyOfRange(bytes, at, at + Hash.LENGTH));
  }

  private int shortAt(int at) {
    return ((bytes[at] & 0xFF) << Byte.SIZE) | (bytes[at + 1] & 0xFF);
  }

  private void putShort(int at, int value) {
    bytes[at] = (byte) (value >>> Byte.SIZE);
    bytes[at + 1] = (byte) value;
  }
}
