package org.alphadelta.node.chain.blocksync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Test;

class EarlyVerificationTest {
  private final TestChains chains = new TestChains(Actors.committee(4, 1), 0);
  private final ChainHead genesis = chains.alpha;
  private final CertifiedBlock first = chains.alphaBlock();
  private final SignedTransaction transfer =
      TestChains.sign(chains.alpha, Actors.pair(2), TestChains.pay(Actors.v(3), 1));
  private final List<Signature> verified = new CopyOnWriteArrayList<>();
  private final List<Runnable> tasks = new ArrayList<>();
  private final EarlyVerification early =
      new EarlyVerification(
          (key, message, signature) -> verified.add(signature), tasks::add, () -> {});

  @Test
  void verifiesTheTransactionsOfALaterBlock() {
    early.start(genesis, List.of(BlockBatch.of(first), BlockBatch.of(chains.alphaBlock(transfer))));
    tasks.forEach(Runnable::run);
    assertThat(verified).contains(transfer.signature());
  }

  @Test
  void spendsNothingOnTransactionsThatTheCommitteeDidNotCertify() {
    CertifiedBlock empty = chains.alphaBlock();
    Block stuffed = new Block(empty.block().header(), List.of(transfer));
    early.start(
        genesis,
        List.of(
            BlockBatch.of(first), BlockBatch.of(new CertifiedBlock(stuffed, empty.certificate()))));
    tasks.forEach(Runnable::run);
    assertThat(verified).doesNotContain(transfer.signature());
  }

  @Test
  void skipsResponsesWhileTooManyWait() {
    List<BlockBatch> response = List.of(BlockBatch.of(chains.alphaBlock()));
    for (int i = 0; i <= EarlyVerification.MAX_RESPONSES; i++) {
      early.start(genesis, response);
    }
    assertThat(tasks).hasSize(EarlyVerification.MAX_RESPONSES);

    tasks.removeFirst().run();
    early.onTaskFinished();
    early.start(genesis, response);
    assertThat(tasks).hasSize(EarlyVerification.MAX_RESPONSES);
  }
}
