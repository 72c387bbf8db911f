package org.alphadelta.storage.chain.index;

import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;

/**
 * Says where a key of 32 bytes occurs in a chain. Entries sort by key, then by height.
 *
 * @param position the height times 65,536, plus 0 for the block itself or 1 + a transaction's index
 */
public record IndexEntry(Bytes key, long position) implements Comparable<IndexEntry> {
  static final int BYTES = Hash.LENGTH + Long.BYTES;

  static IndexEntry ofBlock(Bytes key, long height) {
    return new IndexEntry(key, height << Short.SIZE);
  }

  public static IndexEntry ofTransaction(Bytes id, TransactionLocation at) {
    return new IndexEntry(id, (at.height() << Short.SIZE) + 1 + at.index());
  }

  static Stream<IndexEntry> ofTransactions(Block block) {
    return IntStream.range(0, block.transactions().size())
        .mapToObj(
            i ->
                ofTransaction(
                    block.transactions().get(i).id().bytes(),
                    new TransactionLocation(block.height(), i)));
  }

  long height() {
    return position >>> Short.SIZE;
  }

  /** Returns empty for the entry of a block. */
  Optional<TransactionLocation> transaction() {
    int slot = (int) (position & 0xffff);
    return slot == 0 ? Optional.empty() : Optional.of(new TransactionLocation(height(), slot - 1));
  }

  @Override
  public int compareTo(IndexEntry other) {
    int byKey = key.compareTo(other.key);
    return byKey != 0 ? byKey : Long.compare(position, other.position);
  }
}
