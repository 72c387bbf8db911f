package org.alphadelta.protocol.ledger.block;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.jspecify.annotations.Nullable;

/**
 * A block: a header and its transactions.
 *
 * <p>This is an immutable value and is thread-safe. It is not a record, because it keeps its hashes
 * once they are known. Threads that race to compute them store equal values.
 */
public final class Block implements Canonical {
  /**
   * The size limit for decoding a block, in bytes. {@link BlockLimits} has the stricter limits for
   * a valid block.
   */
  public static final int MAX_BYTES = ConsensusMessage.MAX_BODY_BYTES;

  public static final Codec<Block> CODEC =
      Codec.of(Fields.class, "block", MAX_BYTES)
          .as(
              read -> new Block(read.header, read.transactions),
              block -> new Fields(block.header, block.transactions));

  private record Fields(
      @Field(1) Header header,
      @Field(value = 2, max = BlockLimits.MAX_TRANSACTIONS) List<SignedTransaction> transactions) {}

  private final Header header;
  private final List<SignedTransaction> transactions;
  private @Nullable Hash hash;
  private @Nullable Hash transactionRoot;

  public Block(Header header, List<SignedTransaction> transactions) {
    this.header = header;
    this.transactions = List.copyOf(transactions);
  }

  public Header header() {
    return header;
  }

  public List<SignedTransaction> transactions() {
    return transactions;
  }

  public Hash hash() {
    Hash known = hash;
    if (known == null) {
      known = header.hash();
      hash = known;
    }
    return known;
  }

  public long height() {
    return header.height();
  }

  /** Returns the Merkle root of this block's transactions. A valid header names the same root. */
  public Hash transactionRoot() {
    Hash known = transactionRoot;
    if (known == null) {
      known = transactionRoot(transactions);
      transactionRoot = known;
    }
    return known;
  }

  /** Returns the Merkle root (RFC 6962) over the canonical bytes of the signed transactions. */
  public static Hash transactionRoot(List<SignedTransaction> transactions) {
    return MerkleTree.root(
        transactions.stream().map(t -> MerkleTree.leafHash(t.canonical())).toList());
  }

  /**
   * Returns whether {@code body} encodes the block with hash {@code value}, including the
   * transactions that its header commits to.
   */
  public static boolean matchesHash(Hash value, Bytes body) {
    return decodeIfMatches(value, body).isPresent();
  }

  /** Decodes {@code body} if {@link #matchesHash} holds for it. */
  public static Optional<Block> decodeIfMatches(Hash value, Bytes body) {
    return CODEC
        .decode(body)
        .toOptional()
        .filter(block -> block.hash().equals(value))
        .filter(Block::matchesHeader);
  }

  public boolean matchesHeader() {
    return transactionRoot().equals(header.transactionRoot());
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Block that
        && header.equals(that.header)
        && transactions.equals(that.transactions);
  }

  @Override
  public int hashCode() {
    return header.hashCode();
  }

  @Override
  public String toString() {
    return "Block[header=" + header + ", transactions=" + transactions + "]";
  }
}
