package org.alphadelta.protocol.ledger.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;

/**
 * Shares final blocks between the machines of a clustered validator, which is one validator that
 * runs on several machines for failover. Otherwise the signing machine could fail with the only
 * copy of a block, after it has already signed at later heights. Calls may block, and throw on
 * failure.
 */
public interface SharedBlocks {
  /**
   * The implementation for a validator that runs on a single machine. It shares no blocks and never
   * returns one.
   */
  SharedBlocks NONE =
      new SharedBlocks() {
        @Override
        public void share(ChainId chain, BlockBatch batch) {}

        @Override
        public Optional<CommittedBlock> block(ChainId chain, long height) {
          return Optional.empty();
        }
      };

  /**
   * Makes final blocks available to the other machines that run this validator. The call is atomic,
   * durable and idempotent. Call it before storing the blocks on this machine.
   */
  void share(ChainId chain, BlockBatch batch);

  /**
   * Returns a block that one of this validator's machines has shared, or empty if there is none at
   * this height. A shared block is deleted once every machine has stored it. The caller must verify
   * the block.
   */
  Optional<CommittedBlock> block(ChainId chain, long height);

  /**
   * Returns the shared blocks from a height up to the next certificate, or empty if they do not
   * make a batch. The caller must verify it.
   */
  default Optional<BlockBatch> batch(ChainId chain, long from) {
    List<Block> linked = new ArrayList<>();
    long bytes = 0;
    while (BlockBatch.hasRoom(linked.size(), bytes)) {
      Optional<CommittedBlock> next = block(chain, from + linked.size());
      if (next.isEmpty() || next.get().certificate().isPresent()) {
        return next.flatMap(CommittedBlock::toCertified).map(last -> new BlockBatch(linked, last));
      }
      linked.add(next.get().block());
      bytes += next.get().canonical().length();
    }
    return Optional.empty();
  }
}
