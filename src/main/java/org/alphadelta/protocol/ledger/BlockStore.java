package org.alphadelta.protocol.ledger;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;

/**
 * Stores the final blocks and the latest state of one chain. Every call may block on the disk.
 * Reads may run while one thread appends, and never see a partial append.
 */
public interface BlockStore {
  /**
   * So many of the newest blocks are served with their certificates. A node that keeps up with the
   * chain therefore sees who signs each block, and a validator sees its own recent signatures.
   */
  int RECENT_BLOCKS = 50;

  /**
   * Stores the genesis state and committee. The call is durable, atomic and idempotent.
   *
   * @return a copy of {@code origin} that loads its state from this store on demand
   * @throws UnsafeState if the store belongs to another genesis
   */
  ChainOrigin initialize(ChainOrigin origin);

  /**
   * Appends the next blocks and the state after the last of them, atomically and durably. Appending
   * the latest block again changes nothing.
   *
   * @param next the committee of the next height, which {@link #committee} can then find
   * @param state the new state, derived from the state that this store returned last
   * @return the same state, read lazily from this store
   * @throws UnsafeState if the blocks are not the next ones or the disk fails; the caller must stop
   */
  ChainState append(BlockBatch batch, Committee next, ChainState state);

  /** Appends a batch of one block. */
  default ChainState append(CertifiedBlock block, Committee next, ChainState state) {
    return append(BlockBatch.of(block), next, state);
  }

  /** Returns the height of the latest block, or 0 if only the genesis is stored. */
  long height();

  /** Returns the height above which the store has every block. */
  default long prunedHeight() {
    return 0;
  }

  /** Returns the block at a height from 1 to {@link #height}. */
  Optional<CommittedBlock> block(long height);

  /**
   * Returns the block at a height if it has a certificate of its own. The latest block has one. So
   * have block 1, every block that changes the committee, and every block whose state is kept.
   */
  default Optional<CertifiedBlock> certifiedBlock(long height) {
    return block(height).flatMap(CommittedBlock::toCertified);
  }

  /** Returns the block at a height as its canonical bytes, without decoding its transactions. */
  Optional<Bytes> encodedBlock(long height);

  /** Like {@link #encodedBlock}, but leaves out the certificate. */
  default Optional<Bytes> encodedWithoutCertificate(long height) {
    return block(height).map(found -> CommittedBlock.withoutCertificate(found.block()).canonical());
  }

  /**
   * Returns the encoded blocks of one block sync response, which are whole {@link BlockBatch}es. It
   * has more than {@code count} blocks only if none of those has a certificate. It is empty if the
   * store lacks the first block, or has pruned the end of its batch.
   */
  default List<Bytes> readSyncResponse(long from, int count) {
    List<Bytes> blocks = new ArrayList<>();
    for (long bytes = 0; blocks.size() < count && BlockBatch.hasRoom(blocks.size(), bytes); ) {
      long at = from + blocks.size();
      Optional<Bytes> next =
          mustServeWithCertificate(at) ? encodedBlock(at) : encodedWithoutCertificate(at);
      if (next.isEmpty()) {
        break;
      }
      blocks.add(next.get());
      bytes += next.get().length();
    }
    boolean mayGoOn = blocks.size() == count && count < BlockBatch.MAX_BLOCKS;
    while (!blocks.isEmpty()) {
      long at = from + blocks.size() - 1;
      Optional<Bytes> last =
          Optional.of(blocks.removeLast())
              .filter(CommittedBlock::hasCertificate)
              .or(() -> encodedBlock(at).filter(CommittedBlock::hasCertificate));
      if (last.isPresent()) {
        blocks.add(last.get());
        return List.copyOf(blocks);
      }
    }
    return mayGoOn ? readSyncResponse(from, BlockBatch.MAX_BLOCKS) : List.of();
  }

  private boolean mustServeWithCertificate(long at) {
    return at == 1
        || at > height() - RECENT_BLOCKS
        || nextCommitteeChangeAfter(at - 1).orElse(0) == at;
  }

  /**
   * Returns the header at a height, unless it is pruned. This is cheaper than {@link #block(long)}.
   */
  Optional<Header> header(long height);

  /** Returns the hash of the block at a height. On Alpha, it stays when the header is pruned. */
  default Optional<Hash> hash(long height) {
    return header(height).map(Header::hash);
  }

  /**
   * Returns the nodes of the block tree that a block {@linkplain BlockTree#subtreesCompletedBy
   * completed}. The height must be above {@link #prunedHeight}, or among the {@link
   * BlockTree#subtreeEndHeights} of that height. Only the first hash of such an end is sure to be
   * there.
   */
  List<Hash> subtrees(long height);

  /**
   * Proves the block at a height to somebody who knows the later block at {@code under}. That works
   * for all blocks that the store has, even below {@link #prunedHeight}. Otherwise it may return
   * empty.
   */
  Optional<AncestorProof> proveAncestor(long height, long under);

  Optional<CommittedBlock> block(Hash hash);

  /**
   * Returns the block height and index of the transaction with this id. The block may be pruned.
   *
   * @throws IndexUnavailable if the store cannot tell, as may any lookup by hash
   */
  Optional<TransactionLocation> transaction(Hash id);

  /**
   * Returns the block hashes and transaction ids that may begin with these bytes, at most {@code
   * limit}. Look each up to be sure.
   */
  default List<Hash> findHashesByPrefix(Bytes prefix, int limit) {
    return List.of();
  }

  /**
   * Returns the indexes of the transfers in a block that paid for a new account, or empty if the
   * store has not noted them. It needs no index by account.
   */
  default Optional<BitSet> findTransfersCreatingAccounts(long height) {
    return Optional.empty();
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

  /** Keeps a state from being dropped, until it is released or the store is closed. */
  interface Hold {
    /** Any thread may call this, also twice. */
    void release();
  }

  /**
   * Keeps the state after a block readable, however many blocks follow. The later states stay too,
   * so release it soon. Returns empty if it is too late. Any thread may call this.
   */
  default Optional<Hold> protectStateFromPruning(long height) {
    return Optional.of(() -> {});
  }

  /**
   * Returns the proof that an upgrade changed this chain's committee. Returns empty if the
   * committee has not changed, or if the store keeps no such proof.
   */
  default Optional<SplitProof> splitProof() {
    return Optional.empty();
  }

  /**
   * Returns the proofs of all validator changes up to the latest block, oldest first. They are
   * never pruned, and a store that began from a snapshot has the earlier ones too. The {@link
   * #splitProof} is not among them.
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
  OptionalLong nextCommitteeChangeAfter(long height);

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

  /** Returns the blocks in which the committee of this store's chain has changed. */
  default History history(ChainId chain) {
    return History.of(chain, changes(), splitProof().map(SplitProof::header));
  }
}
