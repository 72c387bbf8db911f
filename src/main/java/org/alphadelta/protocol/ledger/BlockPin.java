package org.alphadelta.protocol.ledger;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.proof.History;

/**
 * A block that the operator trusts. No history without it is accepted, whoever has signed that
 * history, so keys that left before this block have no power at all
 * (docs/design.md#following-changes). Each check returns empty on success.
 *
 * @param height the block's height; 0 is the genesis
 * @param history a hash of the genesis and of every validator change up to this block. It fixes the
 *     committee, so that later blocks can be judged even when all peers have pruned this one.
 * @param split the hash of the block in which an upgrade split the chain, unless that came later
 */
public record BlockPin(long height, Hash hash, Hash history, Optional<Hash> split) {
  /** The rejection code for a history that is not shown to contain the pinned block. */
  public static final String CONTRADICTED = "pin-contradicted";

  private static final String OTHER_BLOCK = "Block %s of %s contradicts the pinned block %s.";

  public BlockPin {
    checkArgument(height >= 0, "a pinned height must not be negative, found %s", height);
  }

  public static BlockPin of(History known, long height, Hash hash) {
    Stream<Hash> changes =
        known.changes().stream().filter(block -> block.height() <= height).map(BlockId::hash);
    List<Bytes> parts =
        Stream.concat(Stream.of(known.chain().genesis()), changes).map(Hash::bytes).toList();
    return new BlockPin(
        height,
        hash,
        Sha256.tagged("adn/committee-history", Bytes.join(parts)),
        known.split().filter(block -> block.height() <= height).map(BlockId::hash));
  }

  /**
   * Checks that a history has exactly the changes, and the split, that precede the pinned block.
   */
  public Optional<Rejection> check(History shown) {
    BlockPin found = of(shown, height, hash);
    return rejectUnless(
            found.history.equals(history),
            "The genesis and the validator changes of %s do not lead to the pinned block %s.",
            shown.chain(),
            height)
        .or(
            () ->
                rejectUnless(
                    found.split.equals(split),
                    "The history of %s omits or invents an upgrade before the pinned block %s.",
                    shown.chain(),
                    height));
  }

  /** Checks that a header is not another block of the pinned height, nor another split. */
  public Optional<Rejection> checkBlock(Header header) {
    boolean splitFits =
        header.upgrade().isEmpty()
            || split.map(header.hash()::equals).orElse(header.height() > height);
    return rejectUnless(
        splitFits && (header.height() != height || header.hash().equals(hash)),
        OTHER_BLOCK,
        header.height(),
        header.chain(),
        height);
  }

  /**
   * Checks the history in a store. A store that is still below the pinned height passes. Of a block
   * whose hash the store lacks, only the validator changes before it are checked.
   */
  public Optional<Rejection> checkStore(ChainId chain, BlockStore store) {
    if (store.height() < height) {
      return Optional.empty();
    }
    return check(store.history(chain))
        .or(
            () ->
                store
                    .hash(height)
                    .flatMap(
                        own -> rejectUnless(own.equals(hash), OTHER_BLOCK, height, chain, height)));
  }

  private static Optional<Rejection> rejectUnless(boolean holds, String message, Object... values) {
    return holds
        ? Optional.empty()
        : Optional.of(Rejection.of(CONTRADICTED, lenientFormat(message, values)));
  }
}
