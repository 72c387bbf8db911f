package org.alphadelta.storage.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.ChangedUpgrade;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateOutline;
import org.alphadelta.protocol.ledger.tree.StatePartitioner;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("campaign")
class ChainStartTest {
  private static final int ACCOUNTS = 10_000;
  private static final List<Leaf> LEAVES =
      IntStream.range(0, ACCOUNTS)
          .mapToObj(ChainStartTest::leaf)
          .sorted(Comparator.comparing(Leaf::path))
          .toList();
  private static final GenesisPairId PAIR = Pairs.testnet(4).id();

  @TempDir private Path directory;

  private SnapshotFiles snapshots() {
    return new SnapshotFiles(new FileDisk(), new HomeLayout(directory));
  }

  private StateFiles files() {
    return snapshots().trees();
  }

  private static PublicKey owner(int i) {
    return new PublicKey(Sha256.plain(Bytes.utf8("account " + i)).bytes());
  }

  private static Leaf leaf(int i) {
    return Leaf.of(owner(i).bytes(), new Account(i, 0).canonical());
  }

  private StateOutline accounts() {
    StateOutline outline = StatePartitioner.divide(LEAVES.iterator(), files()::write);
    files().write(outline);
    return outline;
  }

  private static Genesis genesis(StateOutline accounts) {
    GenesisPair small = Pairs.testnet(4);
    return GenesisGenerator.generateAlpha(
        small.alpha().parameters().with(new AccountsRoot(accounts.root(), accounts.countEntries())),
        Optional.empty());
  }

  private ChainOrigin open(Genesis genesis) {
    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"))) {
      ChainOrigin origin = new ChainStart(store, snapshots()).openOrInitialize(PAIR, genesis);
      assertThat(origin.state().account(owner(ACCOUNTS - 1)).balance()).isEqualTo(ACCOUNTS - 1);
      assertThat(origin.state().findAccount(owner(ACCOUNTS))).isEmpty();
      return origin;
    }
  }

  @Test
  void theStateIsBuiltOfChunksOnceAndReadFromTheStoreLater() {
    StateOutline accounts = accounts();
    Genesis genesis = genesis(accounts);
    assertThat(open(genesis).state().root()).isEqualTo(genesis.header().stateRoot());
    accounts.parts().forEach(files()::deleteChunk);
    assertThat(open(genesis).state().root()).isEqualTo(genesis.header().stateRoot());
  }

  @Test
  void aTreeWithSectionsIsLoaded() {
    Iterator<Leaf> leaves =
        Stream.concat(
                LEAVES.stream(),
                IntStream.range(1, 100)
                    .mapToObj(i -> Leaf.of(owner(-i).bytes(), Bytes.of(new byte[40_000]))))
            .sorted(Comparator.comparing(Leaf::path))
            .iterator();
    StateOutline outline =
        StatePartitioner.divide(
            leaves,
            files()::write,
            (part, section) -> files().writeEncoded(part, section.canonical()),
            16);
    files().write(outline);
    assertThat(outline.hasSections()).isTrue();
    Genesis genesis = genesis(outline);
    assertThat(open(genesis).state().root()).isEqualTo(genesis.header().stateRoot());
  }

  @Test
  void aGenesisStateFromChunksOutlastsPruning() {
    GenesisPair listed = Pairs.testnet(4);
    StateTree tree = GenesisGenerator.origin(listed.alpha()).state().trees().getFirst();
    files().write(tree, () -> {});
    GenesisPair pair = pair(files().readOutline(tree.root().hash()).orElseThrow());
    try (LevelBlockStore store =
        LevelBlockStore.open(directory.resolve("blocks"), new Retention(1, 0, 0))) {
      ChainOrigin origin =
          new ChainStart(store, snapshots()).openOrInitialize(pair.id(), pair.alpha());
      TestChains chains = new TestChains(List.of(origin, GenesisGenerator.origin(listed.delta())));
      for (int i = 0; i < 5; i++) {
        CertifiedBlock block =
            TestChains.certify(
                chains.alpha,
                chains.build(
                    chains.alpha,
                    TestChains.sign(chains.alpha, Actors.pair(1), TestChains.pay(owner(1), 1))));
        chains.alpha =
            ((LedgerStep.Applied)
                    Ledger.apply(chains.alpha, block, chains.view, TestChains.VERIFIER))
                .storeIn(store);
      }
      assertThat(store.keepsGenesisState()).isTrue();
      assertThat(store.begun(pair.alpha()).orElseThrow().state().account(Actors.v(1)).balance())
          .isEqualTo(1000);
    }
  }

  @Test
  void storesThatBeginFromASnapshotHaveAllValidatorChanges() {
    TestChains chains = ChangedUpgrade.CHAINS;
    SimStore executed = new SimStore();
    chains.storeAlpha(executed);
    ChainHead head = chains.alphaHeads.get((int) chains.alpha.height() - 1);
    head.state().trees().forEach(tree -> files().write(tree, () -> {}));
    StateSnapshot snapshot =
        StateSnapshot.of(
            executed.certifiedBlock(head.height()).orElseThrow(),
            head.state(),
            Optional.empty(),
            head.ancestors());
    GenesisPair pair = ChangedUpgrade.SOURCE;
    snapshots().saveDownloaded(pair.id(), new PairSnapshot(snapshot, snapshot));

    try (LevelBlockStore store = LevelBlockStore.open(directory.resolve("blocks"))) {
      ChainStart start = new ChainStart(store, snapshots());
      assertThatThrownBy(() -> start.openOrInitialize(pair.id(), pair.alpha()))
          .isInstanceOf(StoreDamage.class);
      snapshots().changes().write(head.chain(), executed.changes(), executed.splitProof());
      ChainOrigin origin = start.openOrInitialize(pair.id(), pair.alpha());

      assertThat(ChainHead.restore(origin, store).committees()).isEqualTo(head.committees());
      assertThat(store.changes(3, 9)).hasSize(2).isEqualTo(executed.changes(3, 9));
      assertThat(snapshots().changes().read(head.chain())).hasSize(5);
    }
  }

  private static GenesisPair pair(StateOutline accounts) {
    GenesisPair small = Pairs.testnet(4);
    AccountsRoot root = new AccountsRoot(accounts.root(), accounts.countEntries());
    return GenesisGenerator.generatePair(
        small.alpha().parameters().with(root),
        small.delta().parameters().with(root),
        Optional.empty());
  }

  @Test
  void deltaStartsFromTheAccountsThatAlphaHasLoaded() {
    StateOutline accounts = accounts();
    GenesisPair pair = pair(accounts);
    HomeLayout home = new HomeLayout(directory);
    try (LevelBlockStore alpha = LevelBlockStore.open(home.blocks(pair.id(), ChainKind.ALPHA))) {
      new ChainStart(alpha, snapshots()).openOrInitialize(pair.id(), pair.alpha());
      accounts.parts().forEach(files()::deleteChunk);
      new InheritedStores(new FileDisk(), home)
          .clearUnfinishedAndShareAccounts(pair, ChainKind.DELTA, Optional.of(alpha));
    }

    try (LevelBlockStore delta = LevelBlockStore.open(home.blocks(pair.id(), ChainKind.DELTA))) {
      ChainOrigin origin =
          new ChainStart(delta, snapshots()).openOrInitialize(pair.id(), pair.delta());
      assertThat(origin.state().root()).isEqualTo(pair.delta().header().stateRoot());
      assertThat(origin.state().account(owner(7)).balance()).isEqualTo(7);
      assertThat(delta.keepsGenesisState()).isTrue();
    }
  }

  /** A joining node would reject a genesis that describes the accounts differently. */
  @Test
  void accountsCountOnlyForTheValidatedCount() {
    StateOutline accounts = accounts();
    AccountsRoot right = new AccountsRoot(accounts.root(), ACCOUNTS);
    files().markValidated(right);
    assertThat(files().hasValidatedAccounts(right)).isTrue();
    assertThat(files().hasValidatedAccounts(new AccountsRoot(accounts.root(), 7))).isFalse();
  }

  @Test
  void aStartThatWasInterruptedBeginsAgain() {
    StateOutline accounts = accounts();
    Genesis genesis = genesis(accounts);
    files().deleteChunk(accounts.parts().getLast());
    assertThatThrownBy(() -> open(genesis))
        .isInstanceOf(StoreDamage.class)
        .hasMessageContaining("state chunk is missing");
    accounts();
    assertThat(open(genesis).state().root()).isEqualTo(genesis.header().stateRoot());
  }

  @Test
  void aFileUnderAnotherNameIsNotServed() throws IOException {
    StateOutline accounts = accounts();
    Hash first = accounts.parts().getFirst().hash();
    Hash last = accounts.parts().getLast().hash();
    Path state = files().directory();
    Files.copy(
        state.resolve(first.hex()), state.resolve(last.hex()), StandardCopyOption.REPLACE_EXISTING);
    Files.copy(
        state.resolve(accounts.root().hex() + ".outline"), state.resolve(last.hex() + ".outline"));

    assertThat(files().readEncodedChunk(first)).isPresent();
    assertThat(files().readEncodedChunk(last)).isEmpty();
    assertThat(files().readEncodedOutline(last)).isEmpty();
    assertThat(files().findUnreadableParts(accounts)).containsExactly(accounts.parts().getLast());
  }

  /** A snapshot's chunks are served while the next one deletes them. */
  @Test
  void aChunkThatIsDeletedWhileItIsAskedForIsMissing() {
    Disk late =
        (Disk)
            Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (disk, method, arguments) ->
                    method.getName().equals("exists")
                        ? (Object) true
                        : new FileDisk().open((Path) arguments[0]));
    assertThat(new StateFiles(late, directory).readEncodedChunk(PAIR.alpha())).isEmpty();
  }
}
