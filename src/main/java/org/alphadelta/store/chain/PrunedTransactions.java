package org.alphadelta.store.chain;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Hash;
import org.iq80.leveldb.WriteBatch;

/**
 * Keeps the index entries of the most recently pruned transactions, so that a lookup can tell a
 * pruned transaction from an unknown one. Their ids form a ring: each new id overwrites the oldest,
 * whose index entry is then deleted.
 *
 * @param database reads the value of a key
 * @param most the size of the ring
 */
record PrunedTransactions(Function<byte[], Optional<byte[]>> database, long most) {
  /** The size of a store's ring. A full ring takes about 150 MB. */
  static final long REMEMBERED = 1_000_000;

  /** Adds the transactions of the blocks that a batch prunes. Call it once per batch. */
  void put(WriteBatch batch, List<Hash> ids) {
    if (ids.isEmpty()) {
      return;
    }
    long count = database.apply(BlockKeys.PRUNED_TRANSACTIONS).map(BlockKeys::number).orElse(0L);
    int excess = (int) Math.max(0, ids.size() - most);
    ids.subList(0, excess).forEach(id -> batch.delete(BlockKeys.transaction(id)));
    for (Hash id : ids.subList(excess, ids.size())) {
      byte[] slot = BlockKeys.prunedTransaction(count++ % most);
      database.apply(slot).ifPresent(old -> batch.delete(BlockKeys.transaction(Hash.of(old))));
      batch.put(slot, id.bytes().toArray());
    }
    batch.put(BlockKeys.PRUNED_TRANSACTIONS, BlockKeys.number(count));
  }
}
