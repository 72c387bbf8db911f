package org.alphadelta.node.home;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.inspect.verify.FileCheck;
import org.alphadelta.node.home.LeftChains.Stored;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.snapshot.ChangeFiles;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeftChainsTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);
  private static final Disk DISK = new FileDisk();

  private final TestChains source = Pairs.chains(SOURCE);
  private final TestChains target = Pairs.chains(TARGET);

  @TempDir private Path folder;
  private HomeLayout home;
  private PairSnapshot old;

  @BeforeEach
  void anUpgradedHome() {
    home = new HomeLayout(folder.resolve("home"));
    new ChainDirectory(DISK, home, SOURCE.id()).createIfAbsent(SOURCE);
    new ChainDirectory(DISK, home, TARGET.id()).createIfAbsent(TARGET);
    new GenesisCache(DISK, home, any -> Optional.empty())
        .write(new CachedGenesis(SOURCE, List.of()));
    new ChainPointer(DISK, home).pointAt(TARGET.id());
    source.alphaTo(10);
    source.deltaBlock();
    old = snapshot(SOURCE, source);
    source.upgrade(
        Records.with(Pairs.terms(SOURCE, TARGET, 40), "readinessRequired", false),
        List.of(1, 2, 3));
    target.alphaTo(10);
    storeAlpha(SOURCE, source);
    storeAlpha(TARGET, target);
  }

  @Test
  void refusesChainsThatAreNotLeftOrAreStillNeeded() {
    assertThat(obstacle(SOURCE)).get().asString().contains("delta chain may still need");

    startDelta();
    assertThat(obstacle(SOURCE)).isEmpty();
    assertThat(obstacle(TARGET)).get().asString().contains("runs these chains");
    assertThat(
            new LeftChains(DISK, home)
                .whyNotDroppable(new Stored(SOURCE.id(), home), Set.of(SOURCE.id().alpha())))
        .get()
        .asString()
        .contains("closing block");

    new ChainPointer(DISK, home).pointAt(SOURCE.id());
    assertThat(obstacle(TARGET)).get().asString().contains("yet to move");
  }

  @Test
  void keepsTheGenesisTheSplitAndTheTreesOfOtherChains() {
    startDelta();
    new SnapshotFiles(DISK, home)
        .replaceServed(TARGET.id(), old); // unchanged accounts have the same tree

    new LeftChains(DISK, home).drop(new Stored(SOURCE.id(), home));

    SnapshotFiles snapshots = new SnapshotFiles(DISK, home);
    assertThat(home.blocks(SOURCE.id(), ChainKind.ALPHA)).doesNotExist();
    assertThat(snapshots.offered(SOURCE.id())).isEmpty();
    assertThat(old.treeRoots()).isNotEmpty().allMatch(snapshots.trees()::hasCompleteTree);
    assertThat(new ChainDirectory(DISK, home, SOURCE.id()).readGenesis()).hasValue(SOURCE);
    assertThat(new ChangeFiles(DISK, home).readEncodedPage(SOURCE.id().chain(ChainKind.ALPHA), 0))
        .isPresent();
  }

  @Test
  void damagedOldChainsCanBeDroppedAsTheStartAdvises() throws IOException {
    startDelta();
    new JournalRepair(DISK, home).resetAnchor();
    for (String damaged : List.of("CURRENT", "MANIFEST", ".log")) {
      HomeLayout copy = copy("damaged" + damaged);
      Path blocks = copy.blocks(SOURCE.id(), ChainKind.ALPHA);
      for (String name : DISK.list(blocks)) {
        if (name.contains(damaged)) {
          byte[] content = Files.readAllBytes(blocks.resolve(name));
          content[content.length / 2] ^= 1;
          Files.write(blocks.resolve(name), content);
        }
      }
      assertThatThrownBy(() -> StartCheck.run(DISK, copy)).hasMessageContaining("adn block drop");

      new LeftChains(DISK, copy).drop(new Stored(SOURCE.id(), copy));

      assertThat(StartCheck.run(DISK, copy)).isEmpty();
    }
  }

  @Test
  @Tag("slow")
  void aCrashAtAnyStepLeavesASoundHomeWithAllBlocksOrNone() throws IOException {
    startDelta();
    new JournalRepair(DISK, home).resetAnchor();
    HomeLayout whole = copy("whole");
    new LeftChains(DISK, whole).drop(new Stored(SOURCE.id(), whole));
    assertThat(old.treeRoots()).noneMatch(new SnapshotFiles(DISK, whole).trees()::hasCompleteTree);
    int step = 0;
    boolean hasCrashed = true;
    while (hasCrashed) {
      HomeLayout crashed = copy("crash" + ++step);
      hasCrashed = dropUntil(step, crashed);

      assertThat(FileCheck.checkStoppedHome(crashed)).as("step %s", step).isEmpty();
      if (new ChainDirectory(DISK, crashed, SOURCE.id()).isDropped()) {
        StartCheck.run(DISK, crashed);
        assertThat(files(crashed)).as("step %s", step).isEqualTo(files(whole));
      } else {
        assertThat(files(crashed)).as("step %s", step).containsAll(files(home));
      }
    }
    assertThat(step).isGreaterThan(5);
  }

  /**
   * Returns whether the drop reached the renaming or deletion with this number, and ended there.
   */
  private static boolean dropUntil(int step, HomeLayout copy) {
    AtomicInteger left = new AtomicInteger(step);
    Disk failing =
        Reflection.newProxy(
            Disk.class,
            (proxy, method, arguments) -> {
              if (Set.of("delete", "rename").contains(method.getName())
                  && left.decrementAndGet() <= 0) {
                throw new CancellationException();
              }
              return method.invoke(DISK, arguments);
            });
    try {
      new LeftChains(failing, copy).drop(new Stored(SOURCE.id(), copy));
      return false;
    } catch (CancellationException crash) {
      return true;
    }
  }

  private Optional<String> obstacle(GenesisPair pair) {
    return new LeftChains(DISK, home).whyNotDroppable(new Stored(pair.id(), home), Set.of());
  }

  private void storeAlpha(GenesisPair pair, TestChains chains) {
    try (LevelBlockStore store = LevelBlockStore.open(home.blocks(pair.id(), ChainKind.ALPHA))) {
      chains.storeAlpha(store);
    }
  }

  private void startDelta() {
    try (LevelBlockStore store = LevelBlockStore.open(home.blocks(TARGET.id(), ChainKind.DELTA))) {
      store.initialize(target.delta.origin());
      CertifiedBlock first = target.deltaBlock();
      store.append(first, target.delta.committee(), target.delta.state());
    }
  }

  private PairSnapshot snapshot(GenesisPair pair, TestChains chains) {
    SnapshotFiles files = new SnapshotFiles(DISK, home);
    DISK.mkdirs(home.state());
    Stream.of(chains.alpha, chains.delta)
        .flatMap(head -> head.state().trees().stream())
        .forEach(tree -> files.trees().write(tree, () -> {}));
    PairSnapshot snapshot =
        new PairSnapshot(
            StateSnapshot.of(
                chains.alphaBlocks.getLast(),
                chains.alpha.state(),
                Optional.empty(),
                chains.alpha.ancestors()),
            StateSnapshot.of(
                chains.deltaBlocks.getLast(),
                chains.delta.state(),
                Optional.empty(),
                chains.delta.ancestors()));
    files.replaceServed(pair.id(), snapshot);
    return snapshot;
  }

  private HomeLayout copy(String name) {
    new FileTree(DISK, home.root()).copyTo(folder.resolve(name));
    return new HomeLayout(folder.resolve(name));
  }

  private static List<Path> files(HomeLayout of) throws IOException {
    try (Stream<Path> all = Files.walk(of.root())) {
      return all.filter(Files::isRegularFile).map(of.root()::relativize).sorted().toList();
    }
  }
}
