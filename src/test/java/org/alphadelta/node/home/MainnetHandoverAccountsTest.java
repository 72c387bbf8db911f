package org.alphadelta.node.home;

import static org.alphadelta.node.runtime.InheritingUpgrade.REAL;
import static org.alphadelta.node.runtime.InheritingUpgrade.SOURCE;
import static org.alphadelta.node.runtime.InheritingUpgrade.TARGET;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.InheritanceFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MainnetHandoverAccountsTest {
  private static final Retention PRUNING = Retention.of(10, 10, 5);

  private final FileDisk disk = new FileDisk();

  @TempDir private Path directory;

  private HomeLayout home() {
    return new HomeLayout(directory);
  }

  @BeforeEach
  void executeTheSourceChains() {
    TestChains chains = REAL.source;
    for (ChainKind kind : ChainKind.values()) {
      try (LevelBlockStore store = LevelBlockStore.open(home().blocks(SOURCE.id(), kind))) {
        ChainHead head =
            ChainHead.genesis(store.initialize(GenesisGenerator.origin(SOURCE.of(kind))));
        for (CertifiedBlock block :
            kind == ChainKind.ALPHA ? chains.alphaBlocks : chains.deltaBlocks) {
          LedgerStep step = Ledger.apply(head, block, chains.view, TestChains.VERIFIER);
          head = ((LedgerStep.Applied) step).storeIn(store);
        }
      }
    }
  }

  private void takeAfter(Duration sinceActivation) {
    new MainnetHandoverAccounts(disk, home(), TestChains.VERIFIER)
        .copyFromSource(
            TARGET, SOURCE, PRUNING, REAL.source.alpha.timeMillis() + sinceActivation.toMillis());
  }

  @Test
  void aNodeThatIsOnTimeGetsItsStores() {
    takeAfter(Duration.ZERO);
    InheritedStores stores = new InheritedStores(disk, home());
    assertThat(ChainKind.values()).allMatch(kind -> stores.hasFinishedStore(TARGET.id(), kind));
  }

  @Test
  void aLateNodeThatPrunesKeepsTheAccountsButCanStillBeginFromASnapshot() {
    takeAfter(Duration.ofDays(1));
    InheritedStores stores = new InheritedStores(disk, home());
    for (ChainKind kind : ChainKind.values()) {
      assertThat(home().blocks(TARGET.id(), kind)).doesNotExist();
      Inheritance proof =
          new InheritanceFiles(disk, home()).readProof(TARGET.id().chain(kind)).orElseThrow();
      assertThat(proof).isEqualTo(REAL.fromSource(kind));
      stores.createFromChunks(TARGET, proof);
      assertThat(stores.hasFinishedStore(TARGET.id(), kind)).isTrue();
    }
  }
}
