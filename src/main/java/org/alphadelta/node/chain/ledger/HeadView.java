package org.alphadelta.node.chain.ledger;

import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.ledger.AccountIndex;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;

/** A {@link LedgerView} that is backed by a chain head and its block store. */
public interface HeadView extends LedgerView {
  ChainHead head();

  BlockStore store();

  @Override
  default long height() {
    return head().height();
  }

  @Override
  default Hash headHash() {
    return head().hash();
  }

  @Override
  default ChainState state() {
    return head().state();
  }

  @Override
  default Optional<ChainState> state(long height) {
    return height < height() ? store().state(height) : LedgerView.super.state(height);
  }

  @Override
  default Optional<Hash> hash(long height) {
    return height < height() ? store().hash(height) : LedgerView.super.hash(height);
  }

  @Override
  default Optional<SplitProof> splitProof() {
    return head().split().isPresent() ? store().splitProof() : Optional.empty();
  }

  @Override
  default OptionalLong splitHeight() {
    return head().split();
  }

  @Override
  default List<CommitteeChange> committeeChanges(long from, int most) {
    return store().changes(from, most);
  }

  @Override
  default int countValidatorChangesUpTo(long height) {
    long beforeSplit = head().split().orElse(Long.MAX_VALUE) - 1;
    return committees().successors().headMap(Math.min(height, beforeSplit), true).size();
  }

  @Override
  default CommitteeHistory committees() {
    return head().committees();
  }

  @Override
  default Committee nextCommittee() {
    return head().committee();
  }

  @Override
  default Optional<CommittedBlock> block(long height) {
    return height < 1 || height > head().height() ? Optional.empty() : store().block(height);
  }

  @Override
  default Optional<CommittedBlock> block(Hash hash) {
    return store().block(hash);
  }

  @Override
  default Optional<Bytes> encodedBlock(long height) {
    return height > head().height() ? Optional.empty() : store().encodedBlock(height);
  }

  @Override
  default Optional<Long> heightOf(Hash transaction) {
    return store().transaction(transaction).map(TransactionLocation::height);
  }

  @Override
  default List<Hash> findHashesByPrefix(Bytes prefix, int limit) {
    return store().findHashesByPrefix(prefix, limit);
  }

  @Override
  default Optional<BitSet> findTransfersCreatingAccounts(long height) {
    return store().findTransfersCreatingAccounts(height);
  }

  @Override
  default Optional<Committee> committee(Hash hash) {
    return store().committee(hash);
  }

  @Override
  default Optional<AccountIndex> accountIndex() {
    return store().accountIndex();
  }

  @Override
  default Optional<ChainState> genesisState() {
    return store().keepsGenesisState() ? Optional.of(head().origin().state()) : Optional.empty();
  }

  @Override
  default Optional<AncestorProof> proveAncestor(long height, long under) {
    return under > height() ? Optional.empty() : store().proveAncestor(height, under);
  }
}
