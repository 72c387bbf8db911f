package org.alphadelta.storage.conversion;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.chain.records.BlockKeys;

/**
 * The records that only the LevelDB of an unconverted store has. {@link BlockKeys} has the rest.
 */
final class OldKeys {
  /**
   * Only a crash of release 0.3.0 leaves this key. It holds the last height whose {@link OldPages}
   * are saved, and the parameters of the later blocks.
   */
  static final byte[] UNSAVED = {'m', 'u'};

  /** The key of the number of transactions that the store has pruned. */
  static final byte[] PRUNED_TRANSACTIONS = {'m', 't'};

  /** The key of an empty record, which says that {@link OldRecordRemoval} has not finished. */
  static final byte[] CONVERTING = {'m', 'v'};

  /** How the keys of the indexes begin. */
  static final List<byte[]> INDEXES =
      Stream.of("a", "i", "n", "p", "t").map(kind -> Bytes.utf8(kind).toArray()).toList();

  /** The keys under which the store notes its progress in indexing and pruning. */
  static final List<byte[]> MARKS =
      List.of(new byte[] {'m', 'a'}, new byte[] {'m', 'b'}, PRUNED_TRANSACTIONS);

  private OldKeys() {}

  /** Returns the key of one slot in the ring of pruned transactions. */
  static byte[] prunedTransaction(long slot) {
    return Bytes.join(List.of(Bytes.utf8("p"), Bytes.of(BlockKeys.encodeNumber(slot)))).toArray();
  }

  /** Returns the key of a block's {@code SegmentRecord.newAccounts}. */
  static byte[] newAccounts(long height) {
    return Bytes.join(List.of(Bytes.utf8("n"), Bytes.of(BlockKeys.encodeNumber(height)))).toArray();
  }
}
