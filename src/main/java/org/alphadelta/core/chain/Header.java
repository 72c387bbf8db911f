package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The header of a block.
 *
 * @param timeMillis milliseconds since the Unix epoch; informational, but greater than the parent's
 *     time
 * @param previous the parent's header hash, or the genesis hash at height 1
 * @param upgrade the id of the approved upgrade proposal; present only in its activation block on
 *     Alpha, and in its closing block on Delta
 * @param anchor the Alpha block that this block refers to; present only for Delta
 * @param inherited the root of the accounts tree that the chain took over from its predecessor;
 *     present exactly in block 1 of a chain that {@linkplain GenesisHeader#inheritsAccounts
 *     inherits}
 * @param epoch the number of earlier blocks that changed the committee. It keeps anybody from
 *     omitting a change from a history, or inserting one.
 * @param ancestorRoot the root of the {@link BlockTree} of all earlier blocks
 */
@Encoded(name = "block header")
public record Header(
    @Field(1) ChainId chain,
    @Field(2) long height,
    @Field(3) long timeMillis,
    @Field(4) Hash previous,
    @Field(5) Hash transactionRoot,
    @Field(6) Hash stateRoot,
    @Field(7) Hash committee,
    @Field(8) Hash nextCommittee,
    @Field(9) PublicKey proposer,
    @Field(10) Optional<Hash> upgrade,
    @Field(11) Optional<BlockId> anchor,
    @Field(12) Optional<Hash> inherited,
    @Field(13) int epoch,
    @Field(14) Hash ancestorRoot)
    implements Canonical {
  public static final Codec<Header> CODEC = Codec.of(Header.class);

  public Header {
    if (height < 1 || timeMillis < 0) {
      throw new IllegalArgumentException(
          "a block must have height >= 1 and time >= 0, found height "
              + height
              + ", time "
              + timeMillis);
    }
    if (anchor.isPresent() != (chain.kind() == ChainKind.DELTA)) {
      throw new IllegalArgumentException(
          "a Delta header must have an anchor and an Alpha header must not, found "
              + chain.kind()
              + " with "
              + anchor);
    }
    if (epoch < 0) {
      throw new IllegalArgumentException("an epoch must not be negative, found " + epoch);
    }
    if (inherited.isPresent() && height != 1) {
      throw new IllegalArgumentException(
          "only block 1 may name inherited accounts, found them at height " + height);
    }
  }

  /** Returns whether this block is the last of its committee: a validator change or a split. */
  public boolean changesCommittee() {
    return !nextCommittee.equals(committee);
  }

  public int nextEpoch() {
    return changesCommittee() ? epoch + 1 : epoch;
  }

  /** Returns the block hash, which votes and certificates refer to. */
  public Hash hash() {
    return Sha256.tagged("adn/block-header", canonical());
  }
}
