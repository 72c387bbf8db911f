package org.alphadelta.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;

/**
 * Stores the final blocks and the latest state of one chain. Every call may block on the disk.
 * Reads may run while one thread appends, and never see a partial append.
 */
public interface BlockStore {
  /**
   * The target size of a block sync response in bytes. A response ends with the block that reaches
   * this size, which bounds the memory used on both sides.
   */
  int RESPONSE_BYTES = 256 * 1024;

  /**
   * Stores the genesis state and committee. The call is durable, atomic and idempotent.
   *
   * @return a copy of {@code origin} that loads its state from this store on demand
   * @throws IllegalStateException if the store belongs to another genesis
   */
  ChainOrigin initialize(ChainOrigin origin);

  /**
   * Appends the next block and the state after it, atomically and durably. Appending the latest
   * block again changes nothing.
   *
   * @param next the committee of the next height, which {@link #committee} can then find
   * @param state the new state, derived from the state that this store returned for the previous
   *     block
   * @return the same state, read lazily from this store
   * @throws IllegalStateException if the block is not the next one or the disk fails; the caller
   *     must stop
   */
  ChainState append(CertifiedBlock block, Committee next, ChainState state);

  /** Returns the height of the latest block, or 0 if only the genesis is stored. */
  long height();

  /** Returns the height above which the store has every block. */
  default long pruned() {
    return 0;
  }

  /** Returns the block at a height from 1 to {@link #height}. */
  Optional<CertifiedBlock> block(long height);

  /** Returns the block at a height as its canonical bytes, without decoding its transactions. */
  Optional<Bytes> encoded(long height);

  /**
   * Returns consecutive encoded blocks for one block sync response. It stops after {@code count}
   * blocks, or once their total size reaches {@link #RESPONSE_BYTES}.
   */
  default List<Bytes> answer(long from, int count) {
    List<Bytes> blocks = new ArrayList<>();
    long bytes = 0;
    Optional<Bytes> next = encoded(from);
    while (next.isPresent()) {
      blocks.add(next.get());
      bytes += next.get().length();
      next =
          blocks.size() < count && bytes < RESPONSE_BYTES
              ? encoded(from + blocks.size())
              : Optional.empty();
    }
    return List.copyOf(blocks);
  }

  /** Returns the header at a height. This is cheaper than {@link #block(long)}. */
  Optional<Header> header(long height);

  /**
   * Returns the nodes of the block tree that a block {@linkplain BlockTree#completedBy completed}.
   * The height must be above {@link #pruned}, or else one of the {@link BlockTree#ends} of that
   * height, for which only the first hash may be there.
   */
  List<Hash> subtrees(long height);

  /**
   * Proves the block at a height to somebody who knows the later block at {@code under}. Returns
   * empty unless {@code pruned() < height < under <= height()}.
   */
  default Optional<AncestorProof> prove(long height, long under) {
    return height <= pruned() || height >= under
        ? Optional.empty()
        : header(under)
            .flatMap(
                known ->
                    header(height)
                        .map(block -> AncestorProof.of(Anchor.of(block), known, this::subtrees)));
  }

  Optional<CertifiedBlock> block(Hash hash);

  /**
   * Returns the block height and index of the transaction with this id. The block may be pruned.
   */
  Optional<TransactionLocation> transaction(Hash id);

  /**
   * Returns the block hashes and transaction ids that may begin with these bytes, at most {@code
   * limit} of each. Look each up to be sure.
   */
  default List<Hash> completions(Bytes prefix, int limit) {
    return List.of();
  }

  /**
   * Returns the state after the latest block. At least one block must be stored.
   *
   * @throws IllegalArgumentException if the state cannot be decoded
   */
  ChainState state();

  /**
   * Returns the state after the block at a height, or empty if the store does not keep that state.
   */
  default Optional<ChainState> state(long height) {
    return Optional.empty();
  }

  /**
   * Returns the proof that an upgrade changed this chain's committee. Returns empty if the
   * committee has not changed, or if the store keeps no such proof.
   */
  default Optional<SplitProof> split() {
    return Optional.empty();
  }

  /**
   * Returns the proofs of all validator changes up to the latest block, oldest first. They are
   * never pruned, and a store that began from a snapshot has the earlier ones too. The {@link
   * #split} is not among them.
   */
  List<CommitteeChange> changes();

  /** Returns at most {@code most} of the {@link #changes()}, after skipping {@code from}. */
  default List<CommitteeChange> changes(long from, int most) {
    return changes().stream().skip(from).limit(most).toList();
  }

  /**
   * Returns the height of the first block above {@code height} that changes the committee, by a
   * validator change or an upgrade. This is cheap enough to call for every block.
   */
  OptionalLong nextChangeAfter(long height);

  /** Returns the committee with this hash, if the genesis or a stored block refers to it. */
  Optional<Committee> committee(Hash hash);

  /** Returns the index by account, or empty if it is off. */
  default Optional<AccountIndex> accountIndex() {
    return Optional.empty();
  }

  /**
   * Returns whether the state at height 0 stays readable. It does if the genesis does not list its
   * accounts, unless the store began from a snapshot.
   */
  default boolean keepsGenesisState() {
    return false;
  }
}
