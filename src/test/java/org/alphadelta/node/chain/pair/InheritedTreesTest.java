package org.alphadelta.node.chain.pair;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.node.runtime.InheritingUpgrade.REAL;
import static org.alphadelta.node.runtime.InheritingUpgrade.SOURCE;
import static org.alphadelta.node.runtime.InheritingUpgrade.TARGET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.InheritingUpgrade;
import org.alphadelta.node.runtime.OpenStores;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.SplitChains;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which inherited accounts a node offers to peers, and when it writes them. */
@Tag("slow")
class InheritedTreesTest {
  private static final Retention LITTLE = new Retention(1, 2, 0);
  private static final Inheritance FIRST =
      InheritingUpgrade.firstBlock(ALPHA, REAL.accounts(ALPHA));

  @TempDir private Path home;
  private final FileDisk disk = new FileDisk();
  private final List<LevelBlockStore> stores = new ArrayList<>();

  @AfterEach
  void closeStores() {
    stores.forEach(LevelBlockStore::close);
  }

  private LevelBlockStore open(GenesisPair pair, ChainKind kind) {
    stores.add(LevelBlockStore.open(new HomeLayout(home).blocks(pair.id(), kind), LITTLE));
    return stores.getLast();
  }

  /** Executes the blocks of these chains in a store, which prunes as much as it can. */
  private ChainLedger.View executed(
      GenesisPair pair, ChainKind kind, TestChains chains, LevelBlockStore store) {
    SnapshotFiles files = new SnapshotFiles(disk, new HomeLayout(home));
    ChainOrigin origin = new ChainStart(store, files).openOrInitialize(pair.id(), pair.of(kind));
    ChainHead head = ChainHead.genesis(origin);
    for (CertifiedBlock block : kind == ALPHA ? chains.alphaBlocks : chains.deltaBlocks) {
      LedgerStep step = Ledger.apply(head, block, chains.view, TestChains.VERIFIER);
      head = ((LedgerStep.Applied) step).storeIn(store);
    }
    store.prune();
    return new ChainLedger.View(pair.of(kind), head, store, List.of());
  }

  private ChainLedger.View source(ChainKind kind, TestChains chains) {
    return executed(SOURCE, kind, chains, open(SOURCE, kind));
  }

  private LevelBlockStore targetStore() {
    LevelBlockStore source = (LevelBlockStore) source(ALPHA, REAL.source).store();
    SourceAccounts own =
        new SourceAccounts(
            REAL.fromSource(ALPHA),
            source
                .state(source.splitProof().orElseThrow().header().height())
                .orElseThrow()
                .trees()
                .getFirst(),
            source);
    new InheritedStores(disk, new HomeLayout(home)).createFromSource(TARGET, own);
    return open(TARGET, ALPHA);
  }

  private ChainLedger.View target(LevelBlockStore store, int transfers) {
    TestChains heirs = InheritingUpgrade.heirs(REAL.accounts(ALPHA), REAL.accounts(DELTA));
    if (transfers > 0) {
      heirs.alphaBlock();
    }
    for (int i = 0; i < transfers; i++) {
      Pairs.include(heirs, 1, TestChains.pay(Actors.v(2), 1));
    }
    return executed(TARGET, ALPHA, heirs, store);
  }

  private static void assertOffers(List<InheritedTrees.Tree> found, Inheritance... proofs) {
    assertThat(found).extracting(InheritedTrees.Tree::proof).containsExactly(proofs);
    for (InheritedTrees.Tree tree : found) {
      assertThat(tree.heir()).isEqualTo(TARGET.id().chain(tree.proof().kind()));
      assertThat(tree.accounts().root().hash()).isEqualTo(tree.proof().root());
      assertThat(tree.proof().check(TARGET, TestChains.VERIFIER)).isEmpty();
    }
  }

  @Test
  void theSourceChainsOfferBothTreesOnce() {
    InheritedTrees trees = new InheritedTrees();
    assertThat(trees.collectNewTrees(DELTA, source(DELTA, REAL.source))).isEmpty();
    ChainLedger.View alpha = source(ALPHA, REAL.source);

    assertOffers(
        trees.collectNewTrees(ALPHA, alpha), REAL.fromSource(ALPHA), REAL.fromSource(DELTA));

    assertThat(trees.collectNewTrees(ALPHA, alpha)).isEmpty();
  }

  @Test
  void requestsForATreeCauseItsWorkOnlyOnce() {
    OpenStores open = new OpenStores();
    List<String> work = new ArrayList<>();
    open.addTreeRequestListener(FIRST.root(), () -> work.add("cut"));

    Stream.of(TARGET.id().alpha(), FIRST.root(), FIRST.root()).forEach(open::onTreeRequested);

    assertThat(work).hasSize(1);
  }

  @Test
  void anUpgradeToListedAccountsOffersNothing() {
    assertThat(new InheritedTrees().collectNewTrees(ALPHA, source(ALPHA, SplitChains.CHAINS)))
        .isEmpty();
  }

  @Test
  void theTargetChainOffersItsFirstProofAndThenBlockOne() {
    InheritedTrees trees = new InheritedTrees();
    LevelBlockStore store = targetStore();

    assertOffers(trees.collectNewTrees(ALPHA, target(store, 0)), REAL.fromSource(ALPHA));

    assertOffers(trees.collectNewTrees(ALPHA, target(store, 1)), FIRST);
  }

  /** A kill leaves the same gaps as the loss of a chunk. */
  @Test
  void missingFilesAreWrittenOnRequestAfterPruningAndThenOutliveCleanUpsAndAHandover() {
    HomeLayout layout = new HomeLayout(home);
    InheritanceFiles files = new InheritanceFiles(disk, layout);
    StateFiles trees = files.trees();
    ChainLedger.View pruned = target(targetStore(), 6);
    assertThat(pruned.block(2)).isEmpty();
    try (ActorSystemRun actors = new ActorSystemRun(home)) {
      runWriter(actors, pruned, files);
      trees.deleteChunk(trees.readOutline(FIRST.root()).orElseThrow().parts().getFirst());
      runWriter(actors, pruned, files);
    }

    files.saveProof(TARGET.id().chain(ALPHA), REAL.fromSource(ALPHA));
    new SnapshotFiles(disk, layout).deleteUnfinishedTrees(TARGET.id(), List.of(FIRST.root()));
    SnapshotFiles archive = new SnapshotFiles(disk, layout.archive());
    new SnapshotFiles(disk, layout).copy(TARGET, archive);
    archive.deleteUnfinishedTrees(TARGET.id(), List.of(FIRST.root()));

    assertThat(isStored(files)).isTrue();
    assertThat(isStored(new InheritanceFiles(disk, layout.archive()))).isTrue();
  }

  private void runWriter(ActorSystemRun actors, ChainLedger.View view, InheritanceFiles files) {
    ChainEnvironment environment =
        new ChainEnvironment(Pairs.observer(home, TARGET), Pairs.settings(Actors.v(1)));
    ActorRef<SnapshotWriter.Command> writer =
        actors.kit.spawn(
            SnapshotWriter.create(TARGET.id(), environment, new SnapshotWriter.Alarm()));
    writer.tell(new SnapshotWriter.Advanced(ALPHA, view));
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(ActorSystemRun.PATIENCE)
        .until(() -> files.readEncodedProof(TARGET.id().chain(ALPHA)).isPresent());
    await()
        .pollInterval(Duration.ofMillis(10))
        .during(ActorSystemRun.SILENCE)
        .until(() -> !isStored(files));

    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(ActorSystemRun.PATIENCE)
        .until(
            () -> {
              environment.node().stores().onTreeRequested(FIRST.root());
              return isStored(files);
            });
    actors.kit.stop(writer, ActorSystemRun.PATIENCE);
  }

  private static boolean isStored(InheritanceFiles files) {
    return files.readProof(TARGET.id().chain(ALPHA)).equals(Optional.of(FIRST))
        && files.trees().hasCompleteTree(FIRST.root());
  }
}
