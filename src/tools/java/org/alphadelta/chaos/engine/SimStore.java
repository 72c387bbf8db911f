package org.alphadelta.chaos.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;

/**
 * An in-memory block store for a simulated node. A crash destroys it, and the node rebuilds it from
 * the {@link StoredBlock} records on its disk. It stores no chain state.
 */
public class SimStore implements BlockStore {
  private final List<CommittedBlock> blocks = new ArrayList<>();
  private final List<List<Hash>> subtrees = new ArrayList<>();
  private final SortedMap<Hash, Committee> committees = new TreeMap<>();
  private final List<CommitteeChange> changes = new ArrayList<>();
  private final TreeSet<Long> changeHeights = new TreeSet<>();
  private Optional<SplitProof> split = Optional.empty();

  @Override
  public ChainOrigin initialize(ChainOrigin origin) {
    blocks.clear();
    subtrees.clear();
    changes.clear();
    split = Optional.empty();
    changeHeights.clear();
    committees.put(origin.founders().hash(), origin.founders());
    return origin;
  }

  @Override
  public ChainState append(BlockBatch batch, Committee next, ChainState state) {
    if (batch.first().height() != height() + 1) {
      throw new IllegalStateException(
          "expected height " + (height() + 1) + ", found " + batch.first().height());
    }
    for (CommittedBlock one : batch.toCommittedBlocks()) {
      blocks.add(one);
      subtrees.add(BlockTree.subtreesCompletedBy(BlockId.of(one.block().header()), this::subtrees));
    }
    CertifiedBlock block = batch.last();
    split = split.or(() -> SplitProof.of(block, next, state));
    CommitteeChange.of(block, next).ifPresent(changes::add);
    if (!block.block().header().committee().equals(block.block().header().nextCommittee())) {
      changeHeights.add(height());
    }
    committees.put(block.block().header().nextCommittee(), next);
    return state;
  }

  @Override
  public long height() {
    return blocks.size();
  }

  @Override
  public Optional<CommittedBlock> block(long height) {
    return height < 1 || height > height()
        ? Optional.empty()
        : Optional.of(blocks.get((int) height - 1));
  }

  @Override
  public Optional<Bytes> encodedBlock(long height) {
    return block(height).map(CommittedBlock::canonical);
  }

  @Override
  public Optional<Header> header(long height) {
    return block(height).map(b -> b.block().header());
  }

  @Override
  public Optional<AncestorProof> proveAncestor(long height, long under) {
    return header(under)
        .filter(known -> height < under)
        .flatMap(
            known ->
                header(height)
                    .map(block -> AncestorProof.of(BlockId.of(block), known, this::subtrees)));
  }

  @Override
  public List<Hash> subtrees(long height) {
    return subtrees.get((int) height - 1);
  }

  @Override
  public Optional<CommittedBlock> block(Hash hash) {
    return blocks.stream().filter(b -> b.block().hash().equals(hash)).findFirst();
  }

  @Override
  public Optional<TransactionLocation> transaction(Hash id) {
    throw new IllegalStateException("the simulated store has no transaction index");
  }

  @Override
  public ChainState state() {
    throw new IllegalStateException(
        "the simulated store keeps no state; replay its blocks instead");
  }

  @Override
  public Optional<SplitProof> splitProof() {
    return split;
  }

  @Override
  public List<CommitteeChange> changes() {
    return List.copyOf(changes);
  }

  @Override
  public OptionalLong nextCommitteeChangeAfter(long height) {
    return changeHeights.tailSet(height, false).stream().mapToLong(Long::longValue).findFirst();
  }

  @Override
  public Optional<Committee> committee(Hash hash) {
    return Optional.ofNullable(committees.get(hash));
  }
}
