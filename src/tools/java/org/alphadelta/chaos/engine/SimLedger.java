package org.alphadelta.chaos.engine;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;

/** One simulated node's ledger for one chain. It applies the real block rules. */
final class SimLedger {
  private final VerificationCache cache;
  private final SimStore store = new SimStore();
  private final AlphaView alpha;
  private final BlockExecutor executor;
  private ChainHead head;

  /**
   * Creates a ledger that has only the genesis.
   *
   * @param alpha for a Delta, the same node's Alpha ledger
   */
  SimLedger(ChainOrigin origin, Optional<SimLedger> alpha, VerificationCache cache) {
    this.cache = cache;
    store.initialize(origin);
    this.head = ChainHead.genesis(origin);
    this.alpha = alpha.isPresent() ? alpha.get().alpha : new StoredAlphaView(origin, store);
    this.executor = new BlockExecutor(this.alpha, cache);
  }

  ChainHead head() {
    return head;
  }

  SimStore store() {
    return store;
  }

  BlockExecutor.Verdict validate(BlockExecutor.Candidate candidate, long nowMillis) {
    return cache
        .decodeBlock(candidate.body())
        .map(block -> executor.validate(candidate, block, head, nowMillis))
        .orElseGet(() -> executor.validate(candidate, head, nowMillis));
  }

  /** Removes and returns the proposed blocks that could not be validated yet. */
  List<BlockExecutor.Postponed> takePostponed() {
    return executor.drainPostponed();
  }

  /** Builds an empty block, or returns empty if none can be built yet. */
  Optional<Block> buildEmptyBlock(PublicKey self, long nowMillis) {
    return executor.build(head, self, List.of(), nowMillis) instanceof BuiltBlock.Built built
        ? Optional.of(built.block())
        : Optional.empty();
  }

  LedgerStep execute(BlockBatch batch) {
    return Ledger.apply(head, batch, alpha, cache);
  }

  /** Executes a block that this node decided, reusing the result of its validation. */
  LedgerStep executeDecided(Block block, CommitCertificate certificate) {
    return executor
        .applyCached(head, certificate)
        .<LedgerStep>map(applied -> applied)
        .orElseGet(() -> execute(BlockBatch.of(new CertifiedBlock(block, certificate))));
  }

  void commit(LedgerStep.Applied applied) {
    head = applied.storeIn(store);
    executor.onHeadAdvanced(head);
    cache.putHead(head);
  }

  /** Applies a block that was read from disk at startup. */
  void replayStoredBlock(CertifiedBlock block) {
    Optional<ChainHead> known = cache.findHead(block.block().hash());
    if (known.isPresent()) {
      store.append(block, known.get().committee(), known.get().state());
      head = known.get();
    } else if (execute(BlockBatch.of(block)) instanceof LedgerStep.Applied applied) {
      commit(applied);
    } else {
      throw new SimProcess.Exit("it cannot replay its block " + block.block().height());
    }
  }
}
