package org.alphadelta.trust;

import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;

/** A block store in memory that also keeps its state and its split. */
final class ChainStore extends SimStore {
  private final ChainVersion chain;

  ChainStore(ChainVersion initial) {
    chain = new ChainVersion(initialize(initial.origin()));
    initial.steps().values().forEach(step -> append(step.block(), step.next(), step.state()));
  }

  ChainVersion chain() {
    return chain;
  }

  ChainHead head() {
    return ChainHead.restore(chain.origin(), this);
  }

  @Override
  public ChainState append(BlockBatch batch, Committee next, ChainState state) {
    chain.steps().put(batch.height(), new ChainVersion.Step(batch.last(), next, state));
    return super.append(batch, next, state);
  }

  @Override
  public ChainState state() {
    return chain.state();
  }

  @Override
  public Optional<SplitProof> splitProof() {
    return chain.split();
  }
}
