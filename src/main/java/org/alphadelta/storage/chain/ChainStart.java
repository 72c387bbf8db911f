package org.alphadelta.storage.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.snapshot.ChunkLoader;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;

/**
 * Initializes a chain's store from its genesis or from a snapshot. The initial state is built only
 * once; later starts read it from the store. A store with inherited accounts is initialized by
 * {@link InheritedStores} instead, unless it begins from a snapshot.
 */
public record ChainStart(LevelBlockStore store, SnapshotFiles files) {
  public ChainOrigin openOrInitialize(GenesisPairId pair, Genesis genesis) {
    return store.begun(genesis).orElseGet(() -> initializeStore(pair, genesis));
  }

  private ChainOrigin initializeStore(GenesisPairId pair, Genesis genesis) {
    Optional<StateSnapshot> snapshot =
        files.readDownloaded(pair).map(both -> both.of(genesis.header().kind()));
    if (snapshot.isPresent()) {
      List<CommitteeChange> changes =
          files.readChangesUpTo(snapshot.get(), genesis.parameters().committee());
      return store.initializeFromSnapshot(
          genesis, loadTrees(snapshot.get().trees()), snapshot.get(), changes);
    }
    if (genesis.parameters().stored().isPresent()) {
      List<Hash> roots =
          GenesisGenerator.initialTreeRoots(genesis.parameters()).stream()
              .map(StateNode::hash)
              .toList();
      return store.initializeFromGenesis(genesis, loadTrees(roots));
    }
    return store.initialize(GenesisGenerator.origin(genesis));
  }

  private List<StateTree> loadTrees(List<Hash> roots) {
    List<StateTree> trees = new ArrayList<>();
    for (Hash root : roots) {
      trees.add(
          root.equals(StateTree.EMPTY.root().hash())
              ? StateTree.EMPTY
              : loadTree(trees.size(), root));
    }
    return trees;
  }

  private StateTree loadTree(int mapping, Hash root) {
    try (ChunkLoader chunks = new ChunkLoader(files.trees(), root)) {
      return store.importTree(mapping, chunks, () -> {});
    }
  }
}
