package org.alphadelta.node.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Hashes;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.PairWiring;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Alpha of a network of one validator on a node with a pinned block. */
@Tag("campaign")
class PinnedLedgerTest {
  private static final GenesisPair PAIR = Pairs.testnet(1);
  private static final long HEIGHT = 5;
  private static final Hash OTHER = Hashes.hash("another block");

  @TempDir private Path home;
  private final TestChains chains = Pairs.chains(PAIR);
  private ActorTestKit kit;
  private TestProbe<ChainPair.Notification> node;

  @BeforeEach
  void storeBlocks() throws Exception {
    kit = ActorSystemRun.inRealTime(home);
    node = kit.createTestProbe();
    chains.alphaTo(HEIGHT);
    try (LevelBlockStore store = openStore()) {
      chains.storeAlpha(store);
    }
  }

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  private LevelBlockStore openStore() {
    return LevelBlockStore.open(new HomeLayout(home).blocks(PAIR.id(), ChainKind.ALPHA));
  }

  private ChainEnvironment pinning(long height, Hash hash) {
    ChainTrust trust = new ChainTrust(chains.alpha.chain(), PAIR.committee(), TestChains.VERIFIER);
    BlockPin pin = BlockPin.of(trust.history(Optional.empty()), height, hash);
    Pins pins = Records.with(Pairs.pins(PAIR), "blocks", Map.of(ChainKind.ALPHA, pin));
    return new ChainEnvironment(
        Pairs.machine(home, pins, Optional.empty()), Pairs.settings(Actors.v(1)));
  }

  private void start(ChainEnvironment environment) {
    start(environment, Pairs.staying(PAIR));
  }

  private void start(ChainEnvironment environment, FollowPolicy followPolicy) {
    PairWiring links = Pairs.wiring(node.getRef(), kit.<Peers.Command>createTestProbe().getRef());
    kit.spawn(ChainPair.create(PAIR, followPolicy, Optional.empty(), environment, links));
  }

  @Test
  void makesNoBlockAndIsNotReadyBelowThePin(@TempDir Path empty) throws Exception {
    Pins pins = pinning(HEIGHT, OTHER).node().pins();
    FileSignState.overwrite(
        new FileDisk(),
        new HomeLayout(empty),
        SignRecord.initial(chains.alpha.chain(), new ValidatorId(Actors.v(1))));
    start(
        new ChainEnvironment(
            Pairs.machine(empty, pins, Optional.of(Actors.pair(1))), Pairs.settings(Actors.v(1))));
    for (int report = 0; report < 3; report++) {
      ChainPair.Advanced now = node.expectMessageClass(ChainPair.Advanced.class);
      assertThat(now.view().height()).isZero();
      assertThat(now.freshness().state()).isEqualTo(Freshness.State.BELOW_CHECKPOINT);
    }
  }

  @Test
  void runsOnceItHasThePinnedBlock() {
    start(pinning(HEIGHT, chains.alpha.hash()));
    assertThat(node.expectMessageClass(ChainPair.Advanced.class).freshness().state())
        .isNotEqualTo(Freshness.State.BELOW_CHECKPOINT);
  }

  @Test
  void stopsIfItsStoreHasAnotherBlock() {
    start(pinning(HEIGHT - 1, OTHER));
    node.expectMessageClass(ChainPair.Unsafe.class);
  }

  @Test
  void aFaultOfALeftChainDoesNotStopTheNode() {
    GenesisPair later = Pairs.first(NetworkId.MAINNET, PAIR.committee());

    LoggingTestKit.warn("which an upgrade has replaced")
        .expect(
            kit.system(),
            () -> {
              start(pinning(HEIGHT - 1, OTHER), Pairs.staying(later));
              return true;
            });

    node.expectNoMessage(Duration.ZERO);
  }

  @Test
  void doesNotStoreAnotherCertifiedBlockOfThePinnedHeight() {
    TestProbe<ChainLedger.Notification> pair = kit.createTestProbe();
    TestProbe<ChainLedger.Taken> taken = kit.createTestProbe();
    try (LevelBlockStore store = openStore()) {
      StoredAlphaView alpha = new StoredAlphaView(chains.alpha.origin(), store);
      StoredChain stored = new StoredChain(PAIR.alpha(), chains.alpha, store, alpha);
      ActorRef<ChainLedger.Command> ledger =
          kit.spawn(ChainLedger.create(pinning(HEIGHT + 1, OTHER), stored, pair.getRef()));
      pair.expectMessageClass(ChainLedger.Advanced.class);

      BlockBatch batch = TestChains.batch(List.of(chains.alphaBlock(), chains.alphaBlock()));
      ledger.tell(new ChainLedger.Take(batch, taken.getRef()));

      pair.expectMessageClass(ChainLedger.Contradicted.class);
      assertThat(taken.receiveMessage().head().height()).isEqualTo(HEIGHT);
      assertThat(store.height()).isEqualTo(HEIGHT);
    }
  }
}
