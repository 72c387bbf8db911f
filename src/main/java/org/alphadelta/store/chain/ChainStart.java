package org.alphadelta.store.chain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.ledger.ChainOrigin;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.tree.StateChunk;
import org.alphadelta.ledger.tree.StateNode;
import org.alphadelta.ledger.tree.StateOutline;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.ledger.tree.StateTree;
import org.alphadelta.store.disk.StoreDamage;

/**
 * Initializes a chain's store from its genesis or from a snapshot. The initial state is built only
 * once; later starts read it from the store. A store with inherited accounts is initialized by
 * {@link InheritedStores} instead, unless it begins from a snapshot.
 */
public record ChainStart(LevelBlockStore store, SnapshotFiles files) {
  /**
   * While a state is loaded chunk by chunk, this many chunks are verified in the background ahead
   * of being stored. Each takes about 1 MB of memory.
   */
  private static final int CHUNKS_AHEAD = 3;

  public ChainOrigin open(GenesisPairId pair, Genesis genesis) {
    return store.begun(genesis).orElseGet(() -> begin(pair, genesis));
  }

  private ChainOrigin begin(GenesisPairId pair, Genesis genesis) {
    Optional<StateSnapshot> snapshot =
        files.begin(pair).map(both -> both.of(genesis.header().kind()));
    if (snapshot.isPresent()) {
      List<StateTree> trees = load(snapshot.get().trees());
      return store.begin(genesis, trees, snapshot);
    }
    if (genesis.parameters().stored().isPresent()) {
      List<Hash> roots =
          GenesisGenerator.roots(genesis.parameters()).stream().map(StateNode::hash).toList();
      return store.begin(genesis, load(roots), Optional.empty());
    }
    return store.initialize(GenesisGenerator.origin(genesis));
  }

  private List<StateTree> load(List<Hash> roots) {
    List<StateTree> trees = new ArrayList<>();
    for (Hash root : roots) {
      trees.add(
          root.equals(StateTree.EMPTY.root().hash())
              ? StateTree.EMPTY
              : load(trees.size(), outline(root)));
    }
    return trees;
  }

  private StateOutline outline(Hash tree) {
    return files
        .trees()
        .outline(tree)
        .orElseThrow(
            () ->
                damage(
                    "the outline (list of chunks) is missing for the state tree with root "
                        + tree));
  }

  /**
   * Loads one state tree from its chunk files into the block store. While one chunk is being
   * stored, the next chunks are verified in parallel, because both steps take about equally long.
   */
  private StateTree load(int mapping, StateOutline outline) {
    Iterator<StatePart> parts = outline.parts().iterator();
    Deque<CompletableFuture<Optional<StateNode>>> proving = new ArrayDeque<>();
    return store.load(
        mapping,
        outline,
        part -> {
          while (proving.size() < CHUNKS_AHEAD && parts.hasNext()) {
            proving.add(prove(parts.next()));
          }
          return proving
              .remove()
              .join()
              .orElseThrow(() -> damage("a state chunk is missing or damaged: " + part.hash()));
        });
  }

  private CompletableFuture<Optional<StateNode>> prove(StatePart part) {
    Optional<StateChunk> chunk = files.trees().chunk(part);
    return CompletableFuture.supplyAsync(
        () -> chunk.map(part::check).flatMap(StatePart.Content::node));
  }

  private StoreDamage damage(String what) {
    return new StoreDamage(files.trees().directory(), 0, what);
  }
}
