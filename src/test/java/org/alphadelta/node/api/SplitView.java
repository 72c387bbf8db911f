package org.alphadelta.node.api;

import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.HeadView;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.IndexUnavailable;
import org.alphadelta.protocol.ledger.SplitChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** One of the {@link SplitChains}. Only its newest block is after the split. */
record SplitView(ChainKind kind, boolean pruned, boolean isIndexing) implements HeadView {
  SplitView(ChainKind kind, boolean pruned) {
    this(kind, pruned, false);
  }

  private <T> Optional<T> miss() {
    if (isIndexing) {
      throw IndexUnavailable.building(1, 2);
    }
    return Optional.empty();
  }

  @Override
  public Optional<CommittedBlock> block(Hash hash) {
    return store().block(hash).or(this::miss);
  }

  private List<CertifiedBlock> blocks() {
    return kind == ChainKind.ALPHA ? CHAINS.alphaBlocks : CHAINS.deltaBlocks;
  }

  SignedTransaction lateTransfer() {
    return blocks().getLast().block().transactions().getFirst();
  }

  @Override
  public Genesis genesis() {
    return SplitChains.PAIR.of(kind);
  }

  @Override
  public ChainHead head() {
    return kind == ChainKind.ALPHA ? CHAINS.alpha : CHAINS.delta;
  }

  @Override
  public BlockStore store() {
    SimStore store = new SimStore();
    if (!pruned) {
      blocks().forEach(block -> store.append(block, nextCommittee(), state()));
    }
    return store;
  }

  @Override
  public Optional<Long> heightOf(Hash id) {
    return blocks().stream()
        .map(CertifiedBlock::block)
        .filter(block -> block.transactions().stream().anyMatch(one -> one.id().equals(id)))
        .map(Block::height)
        .findFirst()
        .or(this::miss);
  }
}
