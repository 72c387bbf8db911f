package org.alphadelta.node.chain.ledger;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * A read-only snapshot of a chain. It is immutable, except that lookups by hash may find blocks
 * that were stored later.
 */
public interface LedgerView {
  Genesis genesis();

  default ChainId chain() {
    return genesis().header().chain();
  }

  /** Returns the height of the newest executed block, or 0 before the first block. */
  long height();

  /** Returns the header hash of the newest executed block, or the genesis hash at height 0. */
  Hash headHash();

  /** Returns the state after the newest executed block. */
  ChainState state();

  /** Returns the state after the block at a height, or empty if that state is not available. */
  default Optional<ChainState> state(long height) {
    return height == height() ? Optional.of(state()) : Optional.empty();
  }

  /**
   * Returns the hash of the block at a height, or empty if it is not available. Alpha also keeps
   * the hashes of pruned blocks.
   */
  default Optional<Hash> hash(long height) {
    return height == height() ? Optional.of(headHash()) : Optional.empty();
  }

  /** Returns the committee of the next height, which is empty if the chain has ended. */
  Committee nextCommittee();

  /** Returns the committee of every height up to the next one. */
  default CommitteeHistory committees() {
    return state().governance().changes().committees(genesis().parameters().committee());
  }

  /** Returns the parameters of the block at a height, up to the next one. */
  default ChainParameters parametersAt(long height) {
    long beforeSplit = Math.min(height, splitHeight().orElse(height));
    return committees().at(beforeSplit).parametersOr(genesis().parameters().chain());
  }

  /** Returns the parameters of the next block. */
  default ChainParameters parameters() {
    return parametersAt(height() + 1);
  }

  /** Returns the proofs of at most {@code most} validator changes, after skipping {@code from}. */
  default List<CommitteeChange> committeeChanges(long from, int most) {
    return List.of();
  }

  /** Returns the number of validator changes in the blocks up to a height. */
  default int countValidatorChangesUpTo(long height) {
    return 0;
  }

  /** Returns the proof that an upgrade has changed the committee, or empty if none has. */
  default Optional<SplitProof> splitProof() {
    return Optional.empty();
  }

  /**
   * Returns the height of the {@link #splitProof}: Alpha's activation block, or Delta's closing
   * block.
   */
  default OptionalLong splitHeight() {
    return splitProof().stream().mapToLong(split -> split.header().height()).findAny();
  }

  /**
   * Returns whether a block comes after the split. Only validators that stayed behind sign such a
   * block, and its transfers do not count on the new chain. The block of the split itself counts.
   *
   * @param height at most the height of the next block, because a later split is not known yet
   */
  default boolean isAfterSplit(long height) {
    return height > splitHeight().orElse(Long.MAX_VALUE);
  }

  /**
   * Returns whether the chain has split, and no block up to the split holds a transaction that was
   * in the mempool a moment ago. An incomplete index does not make this fail, because a client that
   * gets an error for an accepted transfer may pay again.
   */
  default boolean wasNotIncludedBySplit(Hash transaction) {
    try {
      return splitHeight().isPresent() && isAfterSplit(heightOf(transaction).orElse(height() + 1));
    } catch (IndexUnavailable olderBlocks) {
      // Only a block of this moment could hold it, and new blocks are indexed at once.
      return true;
    }
  }

  /** Returns the block at a height. The newest block always has a certificate. */
  Optional<CommittedBlock> block(long height);

  Optional<CommittedBlock> block(Hash hash);

  /** Returns the block at a height if it has a certificate of its own. */
  default Optional<CertifiedBlock> certifiedBlock(long height) {
    return block(height).flatMap(CommittedBlock::toCertified);
  }

  /** Returns the canonical encoding of {@link #block(long)}. */
  default Optional<Bytes> encodedBlock(long height) {
    return block(height).map(CommittedBlock::canonical);
  }

  /**
   * Returns the height of the block that contains a transaction. The block may be pruned.
   *
   * @throws IndexUnavailable if the node cannot tell, as may any lookup by hash
   */
  Optional<Long> heightOf(Hash transaction);

  /**
   * Returns the block hashes and transaction ids that may begin with these bytes, at most {@code
   * limit}. Look each up to be sure.
   */
  default List<Hash> findHashesByPrefix(Bytes prefix, int limit) {
    return List.of();
  }

  /** See {@link org.alphadelta.protocol.ledger.BlockStore#findTransfersCreatingAccounts}. */
  default Optional<BitSet> findTransfersCreatingAccounts(long height) {
    return Optional.empty();
  }

  /** Returns the current or former committee of this chain that has the given hash. */
  Optional<Committee> committee(Hash hash);

  /** Returns the index by account, or empty if it is off. */
  default Optional<AccountIndex> accountIndex() {
    return Optional.empty();
  }

  /**
   * Returns the state at height 0; see {@link
   * org.alphadelta.protocol.ledger.BlockStore#keepsGenesisState}.
   */
  default Optional<ChainState> genesisState() {
    return Optional.empty();
  }

  /**
   * Proves the block at a height under a later block. Returns empty if the first is pruned, or the
   * second is above {@link #height}.
   */
  default Optional<AncestorProof> proveAncestor(long height, long under) {
    return Optional.empty();
  }
}
