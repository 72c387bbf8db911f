package org.alphadelta.wire;

import java.util.BitSet;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;
import org.alphadelta.ledger.BlockLimits;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.CompactBlock;
import org.alphadelta.ledger.pool.PartialBlock;

/** The messages with which members pass a proposed block without the transactions they share. */
public sealed interface CompactMessage extends PeerMessage.OfChain {
  /** Precedes a proposal that has no body, on the same connection. */
  record CompactBody(ChainKind chain, CompactBlock block) implements CompactMessage {
    public static final Codec<CompactBody> CODEC =
        Codec.of(
            "compact body",
            CompactBlock.MAX_BYTES,
            Field.of(1, "chain", ChainKind.TYPE, CompactBody::chain),
            Field.of(2, "block", CompactBlock.CODEC, CompactBody::block),
            CompactBody::new);
  }

  /**
   * Requests some transactions of the block with the hash {@code value}.
   *
   * @param positions a bitmap; the lowest bit of the first byte stands for the first transaction
   */
  record MissingRequest(ChainKind chain, Hash value, Bytes positions) implements CompactMessage {
    public static final Codec<MissingRequest> CODEC =
        Codec.of(
            "missing request",
            Limits.MISSING_REQUEST_BYTES,
            Field.of(1, "chain", ChainKind.TYPE, MissingRequest::chain),
            Field.of(2, "value", FieldType.HASH, MissingRequest::value),
            Field.of(3, "positions", FieldType.BYTES, MissingRequest::positions),
            MissingRequest::new);

    public static MissingRequest of(ChainKind chain, PartialBlock block) {
      return new MissingRequest(
          chain, block.header().hash(), Bytes.of(block.missing().toByteArray()));
    }

    /** Answers from the block's transactions. Positions beyond their end are ignored. */
    public MissingResponse answer(List<SignedTransaction> all) {
      BitSet asked = BitSet.valueOf(positions.toArray()).get(0, all.size());
      return new MissingResponse(chain, value, asked.stream().mapToObj(all::get).toList());
    }
  }

  /** Answers a {@link MissingRequest}. It is empty if the sender does not serve that block. */
  record MissingResponse(ChainKind chain, Hash value, List<SignedTransaction> transactions)
      implements CompactMessage {
    public static final Codec<MissingResponse> CODEC =
        Codec.of(
            "missing response",
            Limits.PROPOSAL_MESSAGE_BYTES,
            Field.of(1, "chain", ChainKind.TYPE, MissingResponse::chain),
            Field.of(2, "value", FieldType.HASH, MissingResponse::value),
            Field.list(
                3,
                "transactions",
                BlockLimits.MAX_TRANSACTIONS,
                SignedTransaction.CODEC,
                MissingResponse::transactions),
            MissingResponse::new);

    public MissingResponse {
      transactions = Bounds.limited(transactions, BlockLimits.MAX_TRANSACTIONS);
    }
  }
}
