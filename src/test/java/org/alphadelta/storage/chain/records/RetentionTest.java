package org.alphadelta.storage.chain.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.harness.Directories;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.TransactionLocation;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoredBlocks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A chain of an approved upgrade whose store keeps five blocks and three states. */
class RetentionTest {
  private static final Retention SHORT = new Retention(3, 5, 0);
  private static final GenesisPair SOURCE = Pairs.testnet(Actors.committee(4, 1), 1_000);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1_000);
  private static final int ACTIVATION = 40;

  @TempDir private Path directory;
  private final TestChains chains = Pairs.chains(SOURCE);
  private final Hash proposal = upgrade();

  @Test
  void peersMayPruneTheQuickBlocksOfANewAlphaAtOnce() {
    Genesis alpha = TARGET.alpha();
    ChainParameters slow =
        Records.with(
            Records.with(alpha.parameters().chain(), "blockIntervalMillis", 2_000L),
            "minBlockIntervalMillis",
            2_000L);
    GenesisParameters parameters = Records.with(alpha.parameters(), "chain", slow);
    Retention hundred = new Retention(3, 100, 0);
    LongPredicate lateAfterAMinute =
        gate ->
            hundred.mayPeersHavePruned(
                60_000,
                new Genesis(Records.with(alpha.header(), "deltaMinAlphaBlocks", gate), parameters));

    assertThat(lateAfterAMinute.test(20)).isFalse();
    assertThat(lateAfterAMinute.test(21)).isTrue();
  }

  private Hash upgrade() {
    ProposalTerms terms =
        Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false);
    return chains.upgrade(terms, List.of(1, 2, 3));
  }

  private Set<Long> kept(LevelBlockStore store) {
    store.prune();
    Set<Long> kept = new TreeSet<>();
    for (long height = 1; height <= store.height(); height++) {
      assertThat(store.header(height)).isPresent();
      if (store.block(height).isPresent()) {
        kept.add(height);
      }
    }
    return kept;
  }

  @Test
  void prunesOldBlocksExceptThoseThatProveAnUpgrade() {
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), SHORT)) {
      chains.storeAlpha(store);
      assertThat(kept(store)).hasSizeLessThan((int) store.height() / 2).contains((long) ACTIVATION);
      assertThat(store.block(20)).isEmpty();
      assertThat(StoredBlocks.readHashes(directory.resolve("blocks"), Set.of(20L)))
          .containsEntry(20L, chains.alphaBlocks.get(19).block().hash());
      UpgradeCertificate certificate =
          UpgradeCertificates.assembleFromChain(
                  chains.alpha, store, proposal, Pairs.attestations(SOURCE, 1, 4))
              .orElseThrow();
      assertThat(UpgradeCertificates.verify(certificate, Pairs.pins(SOURCE), TestChains.VERIFIER))
          .isInstanceOf(UpgradeVerdict.Verified.class);
    }
  }

  @Test
  void aHeldStateOutlastsTheKeptOnesUntilItIsReleased() {

    try (LevelBlockStore store =
        LevelBlockStore.open(directory.resolve("blocks"), new Retention(3, 0, 0))) {
      TestChains paying =
          new TestChains(List.of(store.initialize(chains.alpha.origin()), chains.delta.origin()));
      pay(paying, store, 2);
      BlockStore.Hold hold = store.protectStateFromPruning(2).orElseThrow();
      pay(paying, store, 10);
      assertThat(store.state(2).orElseThrow().account(Actors.v(2)).balance()).isEqualTo(1_002);

      hold.release();
      pay(paying, store, 1);
      assertThat(store.state(2)).isEmpty();
      assertThat(store.protectStateFromPruning(2)).isEmpty();
    }
  }

  private static void pay(TestChains paying, LevelBlockStore store, int blocks) {
    for (int i = 0; i < blocks; i++) {
      Block block =
          paying.build(
              paying.alpha,
              TestChains.sign(paying.alpha, Actors.pair(1), TestChains.pay(Actors.v(2), 1)));
      LedgerStep step =
          Ledger.apply(
              paying.alpha,
              TestChains.certify(paying.alpha, block),
              paying.view,
              TestChains.VERIFIER);
      paying.alpha = ((LedgerStep.Applied) step).storeIn(store);
    }
  }

  @Test
  void keepsTheBlockOfANoVoteSoThatTheJournalCanBeVerified() {
    TestChains refused = Pairs.chains(SOURCE);
    refused.alphaBlock(
        chains.alphaBlocks.stream()
            .flatMap(one -> one.block().transactions().stream())
            .findFirst()
            .orElseThrow());
    refused.alphaBlock(
        TestChains.sign(refused.alpha, Actors.pair(2), new Payload.CastVote(proposal, Ballot.NO)));
    long voted = refused.alpha.height();
    refused.alphaTo(voted + 10);
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), SHORT)) {
      refused.storeAlpha(store);
      assertThat(kept(store)).contains(voted).doesNotContain(voted - 1, voted + 1);
    }
  }

  @Test
  void aPrunedTransactionKeepsItsHeight() {
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), SHORT)) {
      chains.storeAlpha(store);
      store.prune();
      Block first =
          chains.alphaBlocks.stream()
              .map(CertifiedBlock::block)
              .filter(block -> !block.transactions().isEmpty())
              .findFirst()
              .orElseThrow();

      assertThat(store.block(first.height())).isEmpty();
      assertThat(store.transaction(first.transactions().getFirst().id()))
          .contains(new TransactionLocation(first.height(), 0));
    }
  }

  @Test
  void keepsTheBlocksAfterTheNewestSnapshot() {
    Retention snapshots = new Retention(3, 5, 10);
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"), snapshots)) {
      chains.storeAlpha(store);
      store.prune();
      for (long height = store.height() - 19; height <= store.height(); height++) {
        assertThat(store.block(height)).isPresent();
      }
    }
  }

  @Test
  void prunesABacklogWithoutNewBlocks() {
    try (LevelBlockStore store = LevelBlockStore.open(directory)) {
      chains.storeAlpha(store);
    }
    try (LevelBlockStore store = LevelBlockStore.open(directory, SHORT)) {
      CompletableFuture<Boolean> done = new CompletableFuture<>();
      store.startMaintenance(() -> done.complete(true));
      done.join();
      assertThat(kept(store)).hasSizeLessThan((int) store.height() / 2).contains((long) ACTIVATION);
    }
  }

  @Test
  void snapshotsComeMoreOftenWhereFewBlocksAreKept() {
    assertThat(Retention.of(1_000, 50, 10_000)).isEqualTo(new Retention(1_000, 50, 25));
    assertThat(Retention.of(1_000, 50, 0)).isEqualTo(new Retention(1_000, 50, 0));
    assertThat(Retention.of(1_000, 0, 10_000)).isEqualTo(new Retention(1_000, 0, 10_000));
  }

  /** A copy of the open files equals the state that a killed process leaves. */
  @Test
  void resumesPruningAfterAKill() throws IOException {
    ChainOrigin origin = chains.alpha.origin();
    Path running = directory.resolve("running");
    Set<Long> expected;
    try (LevelBlockStore store = LevelBlockStore.open(running, SHORT)) {
      store.initialize(origin);
      for (int height = 1; height <= chains.alpha.height(); height++) {
        append(store, height);
        if (height % 7 == 0) {
          store.prune();
          Directories.copy(running, directory.resolve("killed-" + height));
        }
      }
      expected = kept(store);
    }
    for (int killed = 7; killed <= chains.alpha.height(); killed += 7) {
      Path copy = directory.resolve("killed-" + killed);
      try (LevelBlockStore store = LevelBlockStore.open(copy, SHORT)) {
        assertThat(ChainHead.restore(origin, store)).isEqualTo(chains.alphaHeads.get(killed));
        for (int height = killed + 1; height <= chains.alpha.height(); height++) {
          append(store, height);
        }
        assertThat(kept(store)).isEqualTo(expected);
        assertThat(ChainHead.restore(origin, store)).isEqualTo(chains.alpha);
      }
    }
  }

  private void append(LevelBlockStore store, int height) {
    ChainHead after = chains.alphaHeads.get(height);
    store.append(chains.alphaBlocks.get(height - 1), after.committee(), after.state());
  }

  @Test
  void theLastBlockOfDeltaUnderTheOldCommitteeIsKept() {
    ChainHead head = chains.delta;
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("delta"), SHORT)) {
      store.initialize(head.origin());
      for (int i = 0; i < 10; i++) {
        store.append(chains.deltaBlock(), chains.delta.committee(), chains.delta.state());
      }
      assertThat(kept(store))
          .containsExactly(chains.delta.split().orElseThrow(), 6L, 7L, 8L, 9L, 10L);
    }
  }
}
