package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.ChainLedger;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.chain.monitor.Liveness;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PairMonitorTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private final TestChains chains = Pairs.chains(PAIR);
  private Duration now = Duration.ZERO;
  private TestProbe<ChainPair.Notification> node;
  private PairMonitor monitor;

  @BeforeEach
  void open() {
    actors = new ActorSystemRun(home);
    node = actors.probe();
    var machine =
        new NodeEnvironment(
            new FileDisk(),
            new HomeLayout(home),
            TestChains.VERIFIER,
            Optional.empty(),
            Pairs.pins(PAIR));
    monitor =
        new PairMonitor(
            new ChainEnvironment(
                machine,
                Pairs.settings(Actors.v(1), 1_000, InstantSource.system(), () -> now.toNanos())),
            new PairWiring(
                node.getRef(),
                actors.<Peers.Command>probe().getRef(),
                new OpenRelays(),
                new ValidatorWiring(Map.of(), (snapshot, submissions) -> {}, Optional.empty())),
            RaisedWatermarks.of(machine));
  }

  @Test
  void reportsNoStallAtTheHeightOfANewBlock() {
    monitor.onConsensusProgress(Optional.empty(), view(), PAIR.committee());
    now = Duration.ofHours(1);
    monitor.onConsensusProgress(Optional.empty(), view(), PAIR.committee());
    assertThat(reportLiveness().stalled()).isTrue();

    chains.alphaBlock();
    monitor.onChainAdvanced(
        new ChainLedger.Advanced(
            ChainKind.ALPHA,
            view(),
            chains.alpha.nextBlockContext(Optional.empty()),
            List.of(),
            List.of(),
            List.of()));

    assertThat(reportLiveness().stalled()).isFalse();
  }

  private ChainLedger.View view() {
    return new ChainLedger.View(PAIR.alpha(), chains.alpha, new SimStore(), List.of());
  }

  private Liveness reportLiveness() {
    var lifecycle =
        new PairLifecycle(
            Optional.empty(), Optional.of(chains.alpha), Optional.empty(), false, false);
    monitor.reportStatus(
        view(),
        new PairRules(
            PAIR.id(), PairState.opened(Optional.empty()), Pairs.staying(PAIR), lifecycle),
        PAIR.committee());
    return node.expectMessageClass(ChainPair.Advanced.class).liveness();
  }
}
