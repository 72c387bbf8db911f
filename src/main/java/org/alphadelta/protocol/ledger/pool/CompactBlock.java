package org.alphadelta.protocol.ledger.pool;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * A block in which short ids stand for the transactions, after Bitcoin's BIP 152. {@link
 * PartialBlock} rebuilds the block.
 *
 * @param salt {@link #SALT_BYTES} random bytes, drawn after the transactions were chosen
 * @param ids {@link #ID_BYTES} bytes for each transaction, in the block's order
 * @param attached the transactions that receivers probably lack
 */
@Encoded(maxBytes = CompactBlock.MAX_BYTES)
public record CompactBlock(
    @Field(1) Header header,
    @Field(2) Bytes salt,
    @Field(3) Bytes ids,
    @Field(value = 4, max = BlockLimits.MAX_TRANSACTIONS) List<SignedTransaction> attached)
    implements Canonical {
  public static final int SALT_BYTES = 16;
  public static final int ID_BYTES = 6;

  /** The most bytes of transactions that {@link #of} attaches. Receivers ask for the others. */
  static final int MAX_ATTACHED_BYTES = 384 * 1024;

  public static final int MAX_BYTES = 512 * 1024;

  public CompactBlock {
    checkArgument(
        salt.length() == SALT_BYTES,
        "a salt must have %s bytes, found %s",
        SALT_BYTES,
        salt.length());
    checkArgument(
        ids.length() % ID_BYTES == 0 && ids.length() / ID_BYTES <= BlockLimits.MAX_TRANSACTIONS,
        "%s bytes are not the short ids of a block",
        ids.length());
    attached = List.copyOf(attached);
  }

  /** Abbreviates a block, and attaches the transactions that {@code attach} accepts. */
  public static CompactBlock of(Block block, Bytes salt, Predicate<SignedTransaction> attach) {
    List<Bytes> ids = new ArrayList<>();
    List<SignedTransaction> attached = new ArrayList<>();
    int room = MAX_ATTACHED_BYTES;
    for (SignedTransaction signed : block.transactions()) {
      ids.add(shortId(salt, signed));
      if (attach.test(signed) && signed.size() <= room) {
        room -= signed.size();
        attached.add(signed);
      }
    }
    return new CompactBlock(block.header(), salt, Bytes.join(ids), attached);
  }

  /** The id covers the signature, because a sender can sign one transaction in many ways. */
  static Bytes shortId(Bytes salt, SignedTransaction signed) {
    return Sha256.plain(salt, signed.id().bytes(), signed.signature().bytes())
        .bytes()
        .slice(0, ID_BYTES);
  }

  public int count() {
    return ids.length() / ID_BYTES;
  }

  Bytes idAt(int position) {
    return ids.slice(position * ID_BYTES, (position + 1) * ID_BYTES);
  }
}
