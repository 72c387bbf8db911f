package org.alphadelta.ledger;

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
        : store.header(height).map(this::block);
  }

  @Override
  public AlphaBlock newest() {
    return at(height.getAsLong()).orElseThrow();
  }

  @Override
  public OptionalLong activation() {
    return split(origin.founders().hash(), store, height.getAsLong());
  }

  /**
   * Finds the last height of the chain's first committee, if an upgrade has changed the committee.
   * Binary search works because the committee changes once and never changes back.
   */
  static OptionalLong split(Hash founders, BlockStore store, long height) {
    long high = height;
    if (high == 0 || stays(founders, store, high)) {
      return OptionalLong.empty();
    }
    // A store that started from a snapshot after the split has only this proof of it.
    Optional<SplitProof> proof = store.split();
    if (proof.isPresent()) {
      return OptionalLong.of(proof.get().header().height());
    }
    long low = 1;
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (stays(founders, store, middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return OptionalLong.of(low);
  }

  static Committee committee(BlockStore store, Hash hash) {
    return store
        .committee(hash)
        .orElseThrow(
            () ->
                new IllegalArgumentException("the block store has no committee with hash " + hash));
  }

  /**
   * Returns whether the genesis committee is still the committee at {@code height + 1}. It also
   * returns true if the header at {@code height} is missing because the node started from a later
   * state snapshot.
   */
  private static boolean stays(Hash founders, BlockStore store, long height) {
    return store.header(height).map(Header::nextCommittee).orElse(founders).equals(founders);
  }

  private AlphaBlock block(Header header) {
    return new AlphaBlock(
        header.height(), header.hash(), committee(store, header.nextCommittee()), header.upgrade());
  }
}
