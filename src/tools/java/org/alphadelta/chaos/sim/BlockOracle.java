package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.consensus.message.Certificates;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Ledger;
import org.alphadelta.ledger.LedgerStep;
import org.alphadelta.ledger.StoredAlphaView;
import org.alphadelta.ledger.SyncRule;

/** Validates the blocks that simulated nodes store, using its own copy of the chain state. */
public interface BlockOracle {
  ChainId chain();

  /**
   * Returns the committee of a height, or empty if the blocks stored so far do not determine it.
   */
  Optional<Committee> committee(long height);

  /**
   * Returns the reason why a stored block is invalid, or empty if it is valid. It is called for
   * every block that any node stores.
   */
  Optional<String> judge(StoredBlock block);

  /**
   * Validates blocks in the Twins test, which runs two copies of a validator with one key. That
   * test simulates only height 1, and uses {@link SimValue} stand-ins instead of real blocks.
   */
  record OneHeight(ChainId chain, Committee members, SignatureVerifier verifier)
      implements BlockOracle {
    @Override
    public Optional<Committee> committee(long height) {
      return height == 1 ? Optional.of(members) : Optional.empty();
    }

    @Override
    public Optional<String> judge(StoredBlock block) {
      if (!SimValue.names(block.certificate().value(), block.body())
          || !SimValue.valid(block.body(), 1, SimValue.GENESIS)) {
        return Optional.of("its content is invalid");
      }
      return Certificates.verify(block.certificate(), chain, members, verifier)
          .map(Rejection::sentence);
    }
  }

  /** Validates real ledger blocks by executing each of them again, independently of the nodes. */
  final class OfLedger implements BlockOracle {
    private final ChainId chain;
    private final SignatureVerifier verifier;
    private final SimStore store = new SimStore();
    private final StoredAlphaView alpha;
    private final List<ChainHead> heads = new ArrayList<>();

    OfLedger(
        SimulatedGenesis genesis,
        ChainKind kind,
        SignatureVerifier verifier,
        Optional<OfLedger> alpha) {
      this.chain = genesis.origin(kind).chain();
      this.verifier = verifier;
      store.initialize(genesis.origin(kind));
      heads.add(ChainHead.genesis(genesis.origin(kind)));
      this.alpha =
          new StoredAlphaView(
              genesis.origin(ChainKind.ALPHA), alpha.map(a -> a.store).orElse(store));
    }

    @Override
    public ChainId chain() {
      return chain;
    }

    @Override
    public Optional<Committee> committee(long height) {
      return height < 1 || height > heads.size()
          ? Optional.empty()
          : Optional.of(heads.get((int) height - 1).committee());
    }

    ChainHead head() {
      return heads.getLast();
    }

    SimStore store() {
      return store;
    }

    @Override
    public Optional<String> judge(StoredBlock stored) {
      Optional<Block> block = Block.CODEC.decode(stored.body()).toOptional();
      long height = stored.certificate().height();
      if (block.isEmpty() || height > heads.size()) {
        return Optional.of("it cannot be decoded, or this chain has not reached height " + height);
      }
      CertifiedBlock certified = new CertifiedBlock(block.get(), stored.certificate());
      ChainHead before = heads.get((int) height - 1);
      if (height < heads.size()) {
        return SyncRule.check(before, certified, verifier).map(Rejection::sentence);
      }
      return switch (Ledger.apply(before, certified, alpha, verifier)) {
        case LedgerStep.Applied applied -> {
          heads.add(applied.storeIn(store));
          yield Optional.empty();
        }
        case LedgerStep.Refused refused -> Optional.of(refused.rejection().sentence());
        case LedgerStep.Contradicted wrong -> Optional.of(wrong.rejection().sentence());
        case LedgerStep.Waits waits ->
            Optional.of(
                "it is anchored at alpha height "
                    + waits.alphaHeight()
                    + ", which no node has stored");
      };
    }
  }
}
