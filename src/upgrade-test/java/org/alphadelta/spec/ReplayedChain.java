package org.alphadelta.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockBuilder;
import org.alphadelta.protocol.ledger.BuiltBlock;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** One copy of a chain in memory. It keeps the state after each block. */
final class ReplayedChain extends SimStore {
  private final List<ChainHead> heads = new ArrayList<>();

  ReplayedChain(ChainOrigin origin) {
    heads.add(ChainHead.genesis(initialize(origin)));
  }

  /** Returns a copy of the Alpha chain, whose blocks have already been verified. */
  static ReplayedChain alphaOf(TestChains chains) {
    ReplayedChain copy = new ReplayedChain(chains.alpha.origin());
    chains.storeAlpha(copy);
    copy.heads.addAll(chains.alphaHeads.subList(1, chains.alphaHeads.size()));
    return copy;
  }

  /** Verifies, executes and stores the next block. */
  void apply(CertifiedBlock block, AlphaView alpha) {
    LedgerStep step = Ledger.apply(head(), block, alpha, TestChains.VERIFIER);
    assertThat(step).isInstanceOf(LedgerStep.Applied.class);
    heads.add(((LedgerStep.Applied) step).storeIn(this));
  }

  /** Builds the next block from those candidates that are valid. */
  Block build(AlphaView alpha, List<SignedTransaction> candidates) {
    PublicKey proposer = head().committee().keys().getFirst();
    return ((BuiltBlock.Built)
            BlockBuilder.build(head(), alpha, proposer, 0, candidates, TestChains.VERIFIER))
        .block();
  }

  /** Offers any block as the one that split the chain. */
  SplitProof claimSplit(long height) {
    CertifiedBlock block = certifiedBlock(height).orElseThrow();
    return new SplitProof(
        block.block().header(),
        block.certificate(),
        head(height).committee(),
        head(height).state().trees().stream().map(tree -> tree.root().hash()).toList());
  }

  AlphaView view() {
    return new StoredAlphaView(head().origin(), this);
  }

  ChainHead head() {
    return heads.getLast();
  }

  ChainHead head(long height) {
    return heads.get((int) height);
  }

  @Override
  public Optional<ChainState> state(long height) {
    return Optional.of(head(height).state());
  }
}
