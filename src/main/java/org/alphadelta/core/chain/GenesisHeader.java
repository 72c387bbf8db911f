package org.alphadelta.core.chain;

import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * The header of a chain's genesis block. Its hash identifies the chain.
 *
 * @param predecessor if an upgrade created this chain, the Alpha genesis hash of the network that
 *     was upgraded
 * @param stateRoot the state root at height 0, or {@link #INHERITED}
 * @param deltaMinAlphaBlocks the height that Alpha must reach before Delta can produce block 1
 * @param anchor a reference to Alpha's genesis at height 0; present only for Delta
 */
public record GenesisHeader(
    @Field(1) NetworkId network,
    @Field(2) int generation,
    @Field(3) ChainKind kind,
    @Field(4) Optional<Hash> predecessor,
    @Field(5) Hash parameters,
    @Field(6) Hash committee,
    @Field(7) Hash stateRoot,
    @Field(8) long deltaMinAlphaBlocks,
    @Field(9) Optional<BlockId> anchor)
    implements Canonical {
  /**
   * Stands in for the state root of a genesis that inherits its accounts, because that root is not
   * known until the upgrade. It is a tagged hash, and therefore not the root of any state or tree.
   */
  public static final Hash INHERITED = Sha256.tagged("adn/inherited-state", Bytes.EMPTY);

  /** The most blocks that a chain makes without its block interval. */
  public static final long MAX_QUICK_BLOCKS = 100;

  public static final Codec<GenesisHeader> CODEC = Codec.of(GenesisHeader.class);

  public GenesisHeader {
    requireNotNegative(generation, deltaMinAlphaBlocks);
    if (anchor.isPresent() != (kind == ChainKind.DELTA)) {
      throw new IllegalArgumentException(
          "a Delta header must have an anchor and an Alpha header must not, found "
              + kind
              + " with "
              + anchor);
    }
  }

  /**
   * Checks two numeric fields of a genesis: the generation and {@code deltaMinAlphaBlocks}.
   *
   * @throws IllegalArgumentException if either is negative
   */
  public static void requireNotNegative(int generation, long deltaMinAlphaBlocks) {
    if (generation < 0 || deltaMinAlphaBlocks < 0) {
      throw new IllegalArgumentException(
          "generation and delta_min_alpha_blocks must not be negative, found "
              + generation
              + ", "
              + deltaMinAlphaBlocks);
    }
  }

  /**
   * Returns whether the chain starts from the accounts of its predecessor. Block 1 then names their
   * root in {@link Header#inherited}.
   */
  public boolean inheritsAccounts() {
    return stateRoot.equals(INHERITED);
  }

  /**
   * Returns how many of the chain's first blocks come without the block interval (consensus rule
   * 30). After an upgrade, these are Delta's first block, and the Alpha blocks for which it waits.
   * They accept no proposal, so they are part of no period of governance.
   */
  public long initialBlocksWithoutInterval() {
    if (predecessor.isEmpty()) {
      return 0;
    }
    return kind == ChainKind.ALPHA ? Math.min(deltaMinAlphaBlocks, MAX_QUICK_BLOCKS) : 1;
  }

  /** Returns the genesis hash, which identifies the chain. */
  public Hash hash() {
    return Sha256.tagged("adn/genesis-header", canonical());
  }

  public ChainId chain() {
    return new ChainId(network, generation, kind, hash());
  }
}
