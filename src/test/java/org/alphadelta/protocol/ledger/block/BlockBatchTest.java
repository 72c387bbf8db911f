package org.alphadelta.protocol.ledger.block;

import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.batch;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.Records;
import org.alphadelta.core.Hashes;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Applies batches, of which only the last block has a certificate. */
class BlockBatchTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final TestChains chains = Pairs.chains(PAIR);

  /** The head before the batches of most tests. Block 5 has a transfer. */
  private final ChainHead head = chains.alphaHeads.get(2);

  @BeforeEach
  void grow() {
    Pairs.include(chains, 1, TestChains.pay(v(9), 5));
    chains.alphaTo(7);
  }

  private BlockBatch alpha(int first, int last) {
    return batch(chains.alphaBlocks.subList(first - 1, last));
  }

  /** Returns blocks 3 to 7 with another block 5. */
  private BlockBatch withFifth(Block other) {
    List<Block> linked = new ArrayList<>(alpha(3, 7).linked());
    linked.set(2, other);
    return new BlockBatch(linked, alpha(3, 7).last());
  }

  private LedgerStep apply(ChainHead before, BlockBatch batch) {
    return Ledger.apply(before, batch, chains.view, TestChains.VERIFIER);
  }

  private String refusal(ChainHead before, BlockBatch batch) {
    return ((LedgerStep.Refused) apply(before, batch)).rejection().code();
  }

  @Test
  void verifiesOneCertificateAndEveryTransaction() {
    AtomicInteger checks = new AtomicInteger();
    LedgerStep step =
        Ledger.apply(head, alpha(3, 7), chains.view, (key, bytes, by) -> checks.addAndGet(1) > 0);
    assertThat(((LedgerStep.Applied) step).head()).isEqualTo(chains.alpha);
    assertThat(checks).hasValue(3 + 1);
  }

  @Test
  void aFullBatchHasNoRoom() {
    assertThat(BlockBatch.hasRoom(BlockBatch.MAX_BLOCKS - 1, 0)).isTrue();
    assertThat(BlockBatch.hasRoom(BlockBatch.MAX_BLOCKS, 0)).isFalse();
  }

  @Test
  void refusesABlockThatTheNextOneDoesNotName() {
    Block other = TestChains.edit(alpha(5, 5).first(), "proposer", v(2));
    assertThat(refusal(head, withFifth(other))).isEqualTo("sync-broken-link");
  }

  @Test
  void refusesATrueHeaderWithOtherTransactions() {
    Block emptied = new Block(alpha(5, 5).first().header(), List.of());
    assertThat(refusal(head, withFifth(emptied))).isEqualTo("sync-foreign-transactions");
  }

  @Test
  void refusesTrueBlocksWithAJunkCertificate() {
    BlockBatch real = alpha(3, 7);
    CertifiedBlock junk = TestChains.certify(head.chain(), real.last().block(), List.of(v(1)));
    assertThat(refusal(head, new BlockBatch(real.linked(), junk))).startsWith("certificate-");
  }

  @Test
  void blockOneNeedsItsOwnCertificate() {
    assertThat(refusal(chains.alphaHeads.getFirst(), alpha(1, 3)))
        .isEqualTo("sync-certificate-missing");
  }

  /** Otherwise the old committee could certify the blocks of the new one. */
  @Test
  void aSplitNeedsItsOwnCertificate() {
    ProposalTerms terms = Pairs.terms(PAIR, Pairs.successor(PAIR, 4, 4), 40);
    chains.upgrade(Records.with(terms, "readinessRequired", false), List.of(1, 2, 3));
    ChainHead before = chains.alphaHeads.get(38);
    CertifiedBlock byOldKeys = TestChains.certify(before, chains.build(chains.alpha));
    assertThat(refusal(before, new BlockBatch(alpha(39, 40).blocks(), byOldKeys)))
        .isEqualTo("sync-certificate-missing");
  }

  @Test
  void namesTheInvalidBlockThatTheCommitteeHasMadeFinal() {
    Block invalid = TestChains.edit(alpha(3, 3).first(), "stateRoot", Hashes.OTHER);
    Block child = TestChains.edit(alpha(4, 4).first(), "previous", invalid.hash());
    assertThat(apply(head, new BlockBatch(List.of(invalid), TestChains.certify(head, child))))
        .isInstanceOfSatisfying(
            LedgerStep.Contradicted.class, found -> assertThat(found.height()).isEqualTo(3));
  }

  @Test
  void aDeltaBatchExecutesNothingUntilAlphaHasItsLastAnchor() {
    chains.deltaBlock();
    ChainHead before = chains.delta;
    SignedTransaction transfer = TestChains.sign(before, pair(1), TestChains.pay(v(9), 5));
    chains.deltaBlock(transfer);
    BlockStore alpha = chains.inMemory(ChainKind.ALPHA);
    chains.alphaTo(9);
    chains.deltaBlock();
    BlockBatch batch = batch(chains.deltaBlocks.subList(1, 3));

    AlphaView behind = new StoredAlphaView(head.origin(), alpha);
    SignatureVerifier noTransfer = (key, bytes, by) -> !by.equals(transfer.signature());
    assertThat(Ledger.apply(before, batch, behind, noTransfer)).isEqualTo(new LedgerStep.Waits(9));
    assertThat(((LedgerStep.Applied) apply(before, batch)).head()).isEqualTo(chains.delta);
  }
}
