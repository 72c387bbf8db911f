package org.alphadelta.ledger;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Header;

/**
 * A block that the operator trusts. No history without it is accepted, whoever has signed that
 * history, so keys that left before this block have no power at all (ADR 124). Each check returns
 * empty on success.
 *
 * @param height the block's height; 0 is the genesis
 * @param history a hash of the genesis and of every validator change up to this block. It fixes the
 *     committee, so that later blocks can be judged even when all peers have pruned this one.
 * @param split the hash of the block in which an upgrade split the chain, unless that came later
 */
public record BlockPin(long height, Hash hash, Hash history, Optional<Hash> split) {
  /** The rejection code for a history that is not shown to contain the pinned block. */
  public static final String CONTRADICTED = "pin-contradicted";

  public BlockPin {
    checkArgument(height >= 0, "a pinned height must not be negative, found %s", height);
  }

  /** Pins a block of the chain that {@code trust} has followed at least up to that block. */
  public static BlockPin of(ChainTrust trust, long height, Hash hash, Optional<Header> split) {
    return new BlockPin(
        height,
        hash,
        history(trust.chain(), trust.changes(), height),
        split.filter(header -> header.height() <= height).map(Header::hash));
  }

  private static Hash history(ChainId chain, SortedMap<Long, Hash> changes, long height) {
    Stream<Hash> blocks =
        changes.entrySet().stream().filter(one -> one.getKey() <= height).map(Map.Entry::getValue);
    List<Bytes> parts = Stream.concat(Stream.of(chain.genesis()), blocks).map(Hash::bytes).toList();
    return Sha256.tagged("adn/committee-history", Bytes.join(parts));
  }

  /**
   * Checks that a history has exactly the changes, and the split, that precede the pinned block.
   */
  public Optional<Rejection> check(History shown) {
    SortedMap<Long, Hash> changes = new TreeMap<>();
    shown.changes().forEach(block -> changes.put(block.height(), block.hash()));
    return checkChanges(shown.chain(), changes)
        .or(
            () ->
                require(
                    shown
                        .split()
                        .filter(block -> block.height() <= height)
                        .map(Anchor::hash)
                        .equals(split),
                    "The history of %s omits or invents an upgrade before the pinned block %s.",
                    shown.chain(),
                    height));
  }

  /** Checks that the followed validator changes lead to the pinned block. */
  public Optional<Rejection> checkChanges(ChainTrust trust) {
    return checkChanges(trust.chain(), trust.changes());
  }

  private Optional<Rejection> checkChanges(ChainId chain, SortedMap<Long, Hash> changes) {
    return require(
        history(chain, changes, height).equals(history),
        "The genesis and the validator changes of %s do not lead to the pinned block %s.",
        chain,
        height);
  }

  /**
   * Checks that one chain can contain both the pinned block and a header. This does not vouch for a
   * header below the pin.
   *
   * @param shown the header of the split that comes with it, if any
   */
  public Optional<Rejection> checkHeader(Header header, Optional<Header> shown) {
    boolean splitShown =
        split.isEmpty() || header.height() < height || shown.or(() -> upgrade(header)).isPresent();
    return checkBlock(header)
        .or(() -> shown.flatMap(this::checkBlock))
        .or(
            () ->
                require(
                    splitShown,
                    "Block %s of %s omits the upgrade that came before the pinned block %s.",
                    header.height(),
                    header.chain(),
                    height));
  }

  private static Optional<Header> upgrade(Header header) {
    return Optional.of(header).filter(one -> one.upgrade().isPresent());
  }

  /** Checks that a header is not another block of the pinned height, nor another split. */
  public Optional<Rejection> checkBlock(Header header) {
    boolean splitFits =
        header.upgrade().isEmpty()
            || split.map(header.hash()::equals).orElse(header.height() > height);
    return require(
        splitFits && (header.height() != height || header.hash().equals(hash)),
        "Block %s of %s contradicts the pinned block %s.",
        header.height(),
        header.chain(),
        height);
  }

  /** Checks the history in a store. A store that is still below the pinned height passes. */
  public Optional<Rejection> checkStore(ChainId chain, BlockStore store) {
    if (store.height() < height) {
      return Optional.empty();
    }
    SortedMap<Long, Hash> changes = new TreeMap<>();
    store.changes().forEach(one -> changes.put(one.header().height(), one.header().hash()));
    Optional<Header> shown = store.split().map(SplitProof::header);
    return checkChanges(chain, changes)
        .or(() -> store.header(height).flatMap(this::checkBlock))
        .or(() -> store.header(store.height()).flatMap(head -> checkHeader(head, shown)));
  }

  private static Optional<Rejection> require(boolean holds, String message, Object... values) {
    return holds
        ? Optional.empty()
        : Optional.of(Rejection.of(CONTRADICTED, lenientFormat(message, values)));
  }
}
