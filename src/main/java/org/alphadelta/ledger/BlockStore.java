package org.alphadelta.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;

/**
 * Port to one chain's final blocks and its newest state. Every call may block on a disk. Reads may
 * run while one thread appends, and see the state before or after an append, never between.
 */
public interface BlockStore {
  /**
   * A block sync response ends with the block that reaches this size, which bounds the memory used
   * on both sides.
   */
  int RESPONSE_BYTES = 256 * 1024;

  /**
   * Stores the state and the committee of the genesis. Durable, atomic, and idempotent for the same
   * origin.
   *
   * @return the same origin; this store reads its state when it is needed
   * @throws IllegalStateException when the store belongs to another genesis
   */
  ChainOrigin initialize(ChainOrigin origin);

  /**
   * Appends the block after the head with the state after it: atomic, and durable on return.
   * Repeating the newest block changes nothing.
   *
   * @param next the committee of the next height, from then on found by its hash
   * @param state made from the state that this store returned for the block before
   * @return the same state; this store reads it when it is needed
   * @throws IllegalStateException when the block is not the one after the head, or the disk failed:
   *     the caller stops
   */
  ChainState append(CertifiedBlock block, Committee next, ChainState state);

  /** The newest block's height; 0 when only the genesis is stored. */
  long height();

  /** The block at a height from 1 to {@link #height}. */
  Optional<CertifiedBlock> block(long height);

  /** The canonical bytes of {@link #block(long)}, as they are stored. */
  Optional<Bytes> encoded(long height);

  /**
   * Blocks from a height on, in order, for one answer to a peer: at most {@code count}, and none
   * after those that reach {@link #RESPONSE_BYTES} together. Reads no more than it returns.
   */
  default List<Bytes> answer(long from, int count) {
    List<Bytes> blocks = new ArrayList<>();
    long bytes = 0;
    Optional<Bytes> next = encoded(from);
    while (next.isPresent()) {
      blocks.add(next.get());
      bytes += next.get().length();
      next =
          blocks.size() < count && bytes < RESPONSE_BYTES
              ? encoded(from + blocks.size())
              : Optional.empty();
    }
    return List.copyOf(blocks);
  }

  /** Like {@link #block(long)}, but cheap: without the transactions. */
  Optional<Header> header(long height);

  Optional<CertifiedBlock> block(Hash hash);

  /** The place of a transaction in a block, by its id. */
  Optional<TransactionLocation> transaction(Hash id);

  /**
   * The state after the newest block, which must exist.
   *
   * @throws IllegalArgumentException when it cannot be decoded
   */
  ChainState state();

  /** The state after the block at a height from 1 on; empty when it is not kept. */
  default Optional<ChainState> state(long height) {
    return Optional.empty();
  }

  /** The block that changed the committee; empty before it, and where no proof of it is kept. */
  default Optional<SplitProof> split() {
    return Optional.empty();
  }

  /** A committee that the genesis or a block names, by its hash. */
  Optional<Committee> committee(Hash hash);
}
