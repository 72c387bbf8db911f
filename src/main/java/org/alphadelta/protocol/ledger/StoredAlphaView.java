package org.alphadelta.protocol.ledger;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;

/** An {@link AlphaView} that reads from Alpha's block store, which holds only executed blocks. */
public final class StoredAlphaView implements AlphaView {
  private final ChainOrigin origin;
  private final BlockStore store;
  private final LongSupplier height;

  public StoredAlphaView(ChainOrigin origin, BlockStore store) {
    this(origin, store, store::height);
  }

  private StoredAlphaView(ChainOrigin origin, BlockStore store, LongSupplier height) {
    if (origin.genesis().kind() != ChainKind.ALPHA) {
      throw new IllegalArgumentException(
          "expected the origin of an Alpha chain, found " + origin.chain());
    }
    this.origin = origin;
    this.store = store;
    this.height = height;
  }

  @Override
  public AlphaView snapshot() {
    long now = height.getAsLong();
    return new StoredAlphaView(origin, store, () -> now);
  }

  @Override
  public Optional<AlphaBlock> at(long height) {
    if (height == 0) {
      return Optional.of(
          new AlphaBlock(0, origin.genesis().hash(), origin.founders(), Optional.empty()));
    }
    return height < 0 || height > this.height.getAsLong()
        ? Optional.empty()
        : store
            .header(height)
            .map(this::toAlphaBlock)
            .or(() -> store.hash(height).map(hash -> reconstructPrunedBlock(height, hash)));
  }

  /**
   * A pruned block has changed no committee, so the next change or the newest block names its own.
   */
  private AlphaBlock reconstructPrunedBlock(long height, Hash hash) {
    long newest = store.height();
    Header later =
        store.header(store.nextCommitteeChangeAfter(height).orElse(newest)).orElseThrow();
    return new AlphaBlock(
        height, hash, requireCommittee(store, later.committee()), Optional.empty());
  }

  @Override
  public AlphaBlock newest() {
    return at(height.getAsLong()).orElseThrow();
  }

  @Override
  public OptionalLong nextCommitteeChangeAfter(long after) {
    long newest = height.getAsLong();
    OptionalLong next = store.nextCommitteeChangeAfter(after);
    return next.isPresent() && next.getAsLong() <= newest ? next : OptionalLong.empty();
  }

  static Committee requireCommittee(BlockStore store, Hash hash) {
    return store
        .committee(hash)
        .orElseThrow(
            () ->
                new IllegalArgumentException("the block store has no committee with hash " + hash));
  }

  private AlphaBlock toAlphaBlock(Header header) {
    return new AlphaBlock(
        header.height(),
        header.hash(),
        requireCommittee(store, header.nextCommittee()),
        header.upgrade());
  }
}
