package org.alphadelta.node.api;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * An Alpha chain whose blocks are made on demand, and each hold the same transfers.
 *
 * @param oldest the lowest height that is not pruned
 * @param reads counts the blocks that were read
 */
record GrowingChain(
    SmallWorld world, Genesis genesis, long oldest, long height, int transfers, AtomicInteger reads)
    implements LedgerView {
  @Override
  public Optional<CommittedBlock> block(long at) {
    if (at < oldest || at > height) {
      return Optional.empty();
    }
    reads.incrementAndGet();
    List<SignedTransaction> transactions = Collections.nCopies(transfers, world.transfer);
    Header header = Records.with(world.alpha.getFirst().block().header(), "chain", chain());
    header = Records.with(header, "height", at);
    header = Records.with(header, "transactionRoot", Block.transactionRoot(transactions));
    return Optional.of(
        CommittedBlock.of(
            TestChains.certify(chain(), new Block(header, transactions), List.of(Actors.v(1)))));
  }

  @Override
  public Optional<CommittedBlock> block(Hash hash) {
    throw new AssertionError();
  }

  @Override
  public Hash headHash() {
    throw new AssertionError();
  }

  @Override
  public ChainState state() {
    throw new AssertionError();
  }

  @Override
  public Committee nextCommittee() {
    throw new AssertionError();
  }

  @Override
  public Optional<Long> heightOf(Hash transaction) {
    throw new AssertionError();
  }

  @Override
  public Optional<Committee> committee(Hash hash) {
    throw new AssertionError();
  }
}
