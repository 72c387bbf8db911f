package org.alphadelta.protocol.wire;

import java.util.BitSet;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.ledger.pool.CompactBlock;
import org.alphadelta.protocol.ledger.pool.PartialBlock;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** The messages with which members pass a proposed block without the transactions they share. */
public sealed interface CompactMessage extends PeerMessage.OfChain {
  /** Precedes a proposal that has no body, on the same connection. */
  @Encoded(maxBytes = CompactBlock.MAX_BYTES)
  record CompactBody(@Field(1) ChainKind chain, @Field(2) CompactBlock block)
      implements CompactMessage {}

  /**
   * Requests some transactions of the block with the hash {@code value}.
   *
   * @param positions a bitmap; the lowest bit of the first byte stands for the first transaction
   */
  record MissingRequest(
      @Field(1) ChainKind chain,
      @Field(2) Hash value,
      @Field(value = 3, max = BlockLimits.MAX_TRANSACTIONS / Byte.SIZE) Bytes positions)
      implements CompactMessage {

    public static MissingRequest of(ChainKind chain, PartialBlock block) {
      return new MissingRequest(
          chain, block.header().hash(), Bytes.of(block.missingPositions().toByteArray()));
    }

    /** Answers from the block's transactions. Positions beyond their end are ignored. */
    public MissingResponse answer(List<SignedTransaction> all) {
      BitSet asked = BitSet.valueOf(positions.toArray()).get(0, all.size());
      return new MissingResponse(chain, value, asked.stream().mapToObj(all::get).toList());
    }
  }

  /** Answers a {@link MissingRequest}. It is empty if the sender does not serve that block. */
  @Encoded(maxBytes = ConsensusMessage.MAX_PROPOSAL_BYTES)
  record MissingResponse(
      @Field(1) ChainKind chain,
      @Field(2) Hash value,
      @Field(value = 3, max = BlockLimits.MAX_TRANSACTIONS) List<SignedTransaction> transactions)
      implements CompactMessage {

    public MissingResponse {
      transactions = Bounds.requireAtMost(transactions, BlockLimits.MAX_TRANSACTIONS);
    }
  }
}
