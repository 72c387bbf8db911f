package org.alphadelta.store.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateTree;

/**
 * Initializes a chain's store from its genesis or from a snapshot. The initial state is built only
 * once; later starts read it from the store. A store with inherited accounts is initialized by
 * {@link InheritedStores} instead, unless it begins from a snapshot.
 */
public record ChainStart(LevelBlockStore store, SnapshotFiles files) {
  public ChainOrigin open(GenesisPairId pair, Genesis genesis) {
    return store.begun(genesis).orElseGet(() -> begin(pair, genesis));
  }

  private ChainOrigin begin(GenesisPairId pair, Genesis genesis) {
    Optional<StateSnapshot> snapshot =
        files.begin(pair).map(both -> both.of(genesis.header().kind()));
    if (snapshot.isPresent()) {
      List<CommitteeChange> changes =
          files.changesUpTo(snapshot.get(), genesis.parameters().committee());
      return store.begin(genesis, load(snapshot.get().trees()), snapshot.get(), changes);
    }
    if (genesis.parameters().stored().isPresent()) {
      List<Hash> roots =
          GenesisGenerator.roots(genesis.parameters()).stream().map(StateNode::hash).toList();
      return store.begin(genesis, load(roots));
    }
    return store.initialize(GenesisGenerator.origin(genesis));
  }

  private List<StateTree> load(List<Hash> roots) {
    List<StateTree> trees = new ArrayList<>();
    for (Hash root : roots) {
      trees.add(
          root.equals(StateTree.EMPTY.root().hash()) ? StateTree.EMPTY : load(trees.size(), root));
    }
    return trees;
  }

  private StateTree load(int mapping, Hash root) {
    try (ChunkLoader chunks = new ChunkLoader(files.trees(), root)) {
      return store.load(mapping, chunks, () -> {});
    }
  }
}
