package org.alphadelta.ledger;

import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/** A block: a header and its transactions. */
public record Block(Header header, List<SignedTransaction> transactions) implements Canonical {
  /**
   * The size limit for decoding a block, in bytes. {@link BlockLimits} has the stricter limits for
   * a valid block.
   */
  public static final int MAX_BYTES = 4 * 1024 * 1024;

  public static final Codec<Block> CODEC =
      Codec.of(
          "block",
          MAX_BYTES,
          Field.of(1, "header", Header.CODEC, Block::header),
          Field.list(
              2,
              "transactions",
              BlockLimits.MAX_TRANSACTIONS,
              SignedTransaction.CODEC,
              Block::transactions),
          Block::new);

  public Block {
    transactions = List.copyOf(transactions);
  }

  public Hash hash() {
    return header.hash();
  }

  public long height() {
    return header.height();
  }

  /** Returns the Merkle root (RFC 6962) over the canonical bytes of the signed transactions. */
  public static Hash transactionRoot(List<SignedTransaction> transactions) {
    return MerkleTree.root(transactions.stream().map(t -> MerkleTree.leaf(t.canonical())).toList());
  }

  /**
   * Returns whether {@code body} encodes the block with hash {@code value}, including the
   * transactions that its header commits to.
   */
  public static boolean isNamed(Hash value, Bytes body) {
    return CODEC
        .decode(body)
        .toOptional()
        .filter(block -> block.hash().equals(value))
        .filter(
            block -> transactionRoot(block.transactions()).equals(block.header().transactionRoot()))
        .isPresent();
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
