package org.alphadelta.storage.chain.records;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;

/**
 * The keys of a chain's LevelDB. Each key is one letter for its kind, followed by a height, hash or
 * number, so that keys of one kind sort together.
 */
public final class BlockKeys {
  public static final byte[] ORIGIN = {'m', 'o'};
  public static final byte[] HEAD = {'m', 'h'};

  /**
   * The key of the {@link SplitProof}, which shows that some validators left this chain in an
   * upgrade. The proof is written together with the last block before they left.
   */
  public static final byte[] SPLIT = {'m', 's'};

  /**
   * The key of the number of {@linkplain #committeeChange validator changes} that the store holds.
   */
  public static final byte[] CHANGES = {'m', 'c'};

  /** The key of the proof with which a store began, if it holds inherited accounts at height 0. */
  public static final byte[] INHERITANCE = {'m', 'i'};

  /** The key of the {@code PageList}. */
  public static final byte[] PAGE_FILES = {'m', 'f'};

  /**
   * The key of the last entry of the {@code PageList}, if its file has grown since the list was
   * written.
   */
  public static final byte[] GROWN_PAGE_FILE = {'m', 'j'};

  public static final byte[] PRUNED = {'m', 'p'};

  public static final byte[] PRUNED_HEADERS = {'m', 'e'};

  /** The key of the height of the newest block that {@code BlockPruning} has found to be kept. */
  public static final byte[] LAST_KEPT = {'m', 'k'};

  /**
   * The LevelDB key that stores how far old state has been pruned: the height up to which obsolete
   * state tree nodes have been deleted.
   */
  public static final byte[] DROPPED = {'m', 'd'};

  /** The key of the {@code Segments.End}. */
  public static final byte[] SEGMENTS = {'m', 'l'};

  /** The key of the {@code CertificateWindow}. */
  public static final byte[] WINDOW = {'m', 'w'};

  /** The key of the height above which new accounts have been noted. */
  public static final byte[] INDEXABLE = {'m', 'n'};

  /**
   * The key of an empty record, which says that the genesis accounts were loaded from state files.
   */
  public static final byte[] LOADED_GENESIS = {'m', 'g'};

  /** The first byte of a witness's key. It sorts far from the indexes and the head. */
  private static final byte WITNESS = '!';

  private BlockKeys() {}

  /** Returns the key of the second copy of a record's checksum; see {@link CheckedRecords}. */
  public static byte[] checksumCopy(byte[] key) {
    return ByteBuffer.allocate(1 + key.length).put(WITNESS).put(key).array();
  }

  public static boolean isChecksumCopy(byte[] key) {
    return key.length > 0 && key[0] == WITNESS;
  }

  /** Returns whether a record has a witness. All records have one, except state tree nodes. */
  public static boolean hasChecksumCopy(byte[] key) {
    return key[0] != 's';
  }

  /** Returns whether a store has only one record of this kind, such as {@link #HEAD}. */
  public static boolean isSingleton(byte[] key) {
    return key[0] == 'm';
  }

  /** Returns whether this is a key of {@link #stateRoots} or of {@link #replacedNodes}. */
  static boolean isPerHeightStateKey(byte[] key) {
    return key[0] == 'r' || key[0] == 'x';
  }

  /** Names a record for an error message. The key may be damaged. */
  public static String describe(byte[] key) {
    if (key.length == 1 + Long.BYTES && (key[0] == 'b' || key[0] == 'h')) {
      return (key[0] == 'b' ? "block " : "header ") + ByteBuffer.wrap(key).getLong(1);
    }
    return "the record with key " + Bytes.of(key).hex();
  }

  public static byte[] block(long height) {
    return numberKey('b', height);
  }

  public static byte[] header(long height) {
    return numberKey('h', height);
  }

  /** Returns the key of the nodes of the block tree that a block has completed. */
  public static byte[] subtrees(long height) {
    return numberKey('e', height);
  }

  /** Returns the key of the hashes of a group of pruned headers, which ends at this height. */
  public static byte[] prunedHashes(long height) {
    return numberKey('g', height);
  }

  public static byte[] heightOf(Hash block) {
    return hashKey('i', block);
  }

  public static byte[] transaction(Hash id) {
    return hashKey('t', id);
  }

  /** Returns how the keys of blocks and of transactions begin whose hash has this prefix. */
  public static List<Bytes> prefixesForHash(Bytes prefix) {
    return Stream.of("i", "t").map(kind -> Bytes.join(List.of(Bytes.utf8(kind), prefix))).toList();
  }

  /** Returns the key of one slot in the ring of {@code WaitingBlocks}. */
  public static byte[] waitingBlock(long slot) {
    return numberKey('q', slot);
  }

  /** Returns the key of a certificate in the {@code CertificateWindow}. */
  public static byte[] certificate(long height) {
    return numberKey('w', height);
  }

  /** Returns the key of the proof of a validator change. The first change has the index 0. */
  public static byte[] committeeChange(long index) {
    return numberKey('v', index);
  }

  public static byte[] committee(Hash hash) {
    return hashKey('c', hash);
  }

  /** Returns the key of the state tree roots after a block. */
  public static byte[] stateRoots(long height) {
    return numberKey('r', height);
  }

  /**
   * Returns the key of the list of state tree nodes that the block at this height made obsolete.
   * The list is used to delete those nodes later.
   */
  public static byte[] replacedNodes(long height) {
    return numberKey('x', height);
  }

  /**
   * Returns the key of a state tree node. A chain's state consists of several trees, and {@code
   * mapping} is the index of the node's tree.
   */
  public static byte[] stateNode(int mapping, long number) {
    return ByteBuffer.allocate(2 + Long.BYTES)
        .put((byte) 's')
        .put((byte) mapping)
        .putLong(number)
        .array();
  }

  public static byte[] encodeNumber(long height) {
    return ByteBuffer.allocate(Long.BYTES).putLong(0, height).array();
  }

  public static long decodeNumber(byte[] value) {
    return ByteBuffer.wrap(value).getLong();
  }

  public static byte[] encodeLocation(TransactionLocation place) {
    return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
        .putLong(place.height())
        .putInt(place.index())
        .array();
  }

  public static TransactionLocation decodeLocation(byte[] value) {
    ByteBuffer place = ByteBuffer.wrap(value);
    return new TransactionLocation(place.getLong(), place.getInt());
  }

  private static byte[] numberKey(char kind, long height) {
    return ByteBuffer.allocate(1 + Long.BYTES).put((byte) kind).putLong(height).array();
  }

  private static byte[] hashKey(char kind, Hash hash) {
    return ByteBuffer.allocate(1 + Hash.LENGTH)
        .put((byte) kind)
        .put(hash.bytes().toArray())
        .array();
  }
}
