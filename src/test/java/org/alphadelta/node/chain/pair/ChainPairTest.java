package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.HeadView;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.InheritingChains;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an observer's chain pair on real stores. The test plays the node and the peers. */
class ChainPairTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(4);

  private TestProbe<ChainPair.Notification> node;
  private TestProbe<Peers.Command> peers;
  private TestProbe<ActorRef<Submission>> governance;
  private ActorRef<ChainPair.Command> pair;

  private final OpenRelays relays = new OpenRelays();

  /** Disk access blocks while the test holds this permit. */
  private final Semaphore disk = new Semaphore(1);

  @BeforeEach
  void open() {
    actors = new ActorSystemRun(home);
    peers = actors.probe();
    governance = actors.probe();
    spawn(PAIR);
  }

  private void spawn(GenesisPair genesis) {
    node = actors.probe();
    var machine =
        new NodeEnvironment(
            InterceptedDisk.of(new FileDisk(), (operation, path) -> useDisk()),
            new HomeLayout(home),
            TestChains.VERIFIER,
            Optional.empty(),
            Pairs.pins(PAIR));
    pair =
        actors.kit.spawn(
            ChainPair.create(
                genesis,
                Pairs.staying(genesis),
                Optional.empty(),
                new ChainEnvironment(machine, Pairs.settings(Actors.v(1))),
                new PairWiring(
                    node.getRef(),
                    peers.getRef(),
                    relays,
                    new ValidatorWiring(
                        Map.of(),
                        (snapshot, submissions) -> governance.getRef().tell(submissions),
                        Optional.empty()))));
  }

  @Test
  void repeatsTheStateOfAnIdleChainToGovernance() {
    governance.receiveMessage();
    node.expectMessageClass(ChainPair.Advanced.class);
    for (int again = 0; again < 2; again++) {
      for (int look = 0; look < PairReports.REPEAT_POLLS; look++) {
        actors.time.timePasses(Duration.ofSeconds(1));
        node.expectMessageClass(ChainPair.Advanced.class);
      }
      governance.receiveMessage();
    }
  }

  @Test
  void refusesTransactionsForAChainThatIsNotOpen() {
    TestProbe<CommandResult> result = actors.probe();
    pair.tell(submit(ChainKind.DELTA, result));
    assertThat(result.expectMessageClass(CommandResult.Refused.class).code())
        .isEqualTo("not-ready");
    assertThat(look(ChainKind.DELTA)).isEmpty();
    assertThat(look(ChainKind.ALPHA)).isPresent();
  }

  @Test
  void publishesItsViewExceptWhileActorsAreToldOfTheNext() {
    HeadView view = (HeadView) look(ChainKind.ALPHA).orElseThrow();
    assertThat(relays.view(view.chain())).contains(view);
    assertThat(relays.view(PAIR.id().chain(ChainKind.DELTA))).isEmpty();

    OpenRelays fresh = new OpenRelays();
    fresh.runThenPublishView(view, () -> assertThat(fresh.head(view.chain())).isPresent());
    relays.runThenPublishView(view, () -> assertThat(relays.view(view.chain())).isEmpty());
    assertThat(relays.view(view.chain())).contains(view);
  }

  /** Delta's first state may have millions of accounts. */
  @Test
  void alphaGoesOnWhileDeltaIsLoaded() {
    await().atMost(ActorSystemRun.PATIENCE).until(() -> look(ChainKind.ALPHA).isPresent());
    disk.acquireUninterruptibly();
    pair.tell(new ChainPair.StartDelta());
    assertThat(look(ChainKind.ALPHA)).isPresent();
    assertThat(look(ChainKind.DELTA)).isEmpty();
    disk.release();
    await().atMost(ActorSystemRun.PATIENCE).until(() -> look(ChainKind.DELTA).isPresent());
  }

  @Test
  void anInheritingChainOpensOnlyWithItsAccountsAndAfterTheJournal() {
    spawn(InheritingChains.TARGET);
    pair.tell(new ChainPair.StartDelta());
    pair.tell(new ChainPair.AccountsReady());
    assertThat(look(ChainKind.ALPHA)).isEmpty();

    HomeLayout layout = new HomeLayout(home);
    new StateFiles(new FileDisk(), layout.state()).write(InheritingChains.ALPHA_ACCOUNTS, () -> {});
    new InheritedStores(new FileDisk(), layout)
        .createFromChunks(InheritingChains.TARGET, InheritingChains.ALPHA_PROOF);
    pair.tell(new ChainPair.AccountsReady());
    ChainPair.Inherited inherited = node.expectMessageClass(ChainPair.Inherited.class);
    assertThat(inherited.proof()).isEqualTo(InheritingChains.ALPHA_PROOF);
    node.expectNoMessage(ActorSystemRun.SILENCE);

    inherited.replyTo().tell(new ChainPair.Run(inherited.proof().kind()));
    assertThat(
            node.expectMessageClass(ChainPair.Advanced.class)
                .view()
                .head()
                .origin()
                .inheritedRoot())
        .contains(inherited.proof().root());
    assertThat(look(ChainKind.DELTA)).isEmpty();
  }

  @Test
  void submitsGovernanceTransactionsOnAlpha() {
    TestProbe<CommandResult> result = actors.probe();
    governance
        .receiveMessage()
        .tell(new Submission(TestChains.pay(Actors.v(3), 1), Optional.of(result.getRef())));
    CommandResult answer = result.receiveMessage();
    pair.tell(submit(ChainKind.ALPHA, result));
    assertThat(result.receiveMessage()).isEqualTo(answer);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  void opensDeltaOnceInWhateverOrderItIsAsked(long seed) {
    TestProbe<CommandResult> results = actors.probe();
    TestProbe<Optional<LedgerView>> views = actors.probe();
    List<ChainPair.Command> commands =
        new ArrayList<>(
            List.of(
                new ChainPair.StartDelta(),
                new ChainPair.StartDelta(),
                submit(ChainKind.DELTA, results),
                submit(ChainKind.ALPHA, results),
                new ChainPair.AskView(ChainKind.DELTA, views.getRef()),
                new ChainPair.AskView(ChainKind.ALPHA, views.getRef())));
    Collections.shuffle(commands, new Random(seed));
    commands.forEach(pair::tell);
    results.receiveSeveralMessages(2);
    views.receiveSeveralMessages(2);
    await().atMost(ActorSystemRun.PATIENCE).until(() -> look(ChainKind.DELTA).isPresent());
    assertThat(recipients()).as("alpha alone, then both").hasSize(2).isSorted();
    Set<ChainKind> opened = EnumSet.noneOf(ChainKind.class);
    while (opened.size() < 2) {
      opened.add(node.expectMessageClass(ChainPair.Advanced.class).kind());
    }
  }

  private void useDisk() {
    disk.acquireUninterruptibly();
    disk.release();
  }

  /** Returns the number of recipients in each {@code Serve} command. */
  private List<Integer> recipients() {
    List<Integer> announced = new ArrayList<>();
    pair.tell(new ChainPair.StartDelta());
    assertThat(look(ChainKind.ALPHA)).isPresent();
    // The peers also learn the members once for each chain that opens.
    for (int messages = 0; messages < 4; messages++) {
      Peers.Command next = peers.receiveMessage();
      if (next instanceof Peers.Serve serve) {
        announced.add(serve.recipients().size());
      } else {
        assertThat(next).isInstanceOf(Peers.Follow.class);
      }
    }
    peers.expectNoMessage(ActorSystemRun.SILENCE);
    return announced;
  }

  private static ChainPair.Command submit(ChainKind kind, TestProbe<CommandResult> to) {
    return new ChainPair.Submit(kind, TestChains.pay(Actors.v(3), 1), Optional.of(to.getRef()));
  }

  private Optional<LedgerView> look(ChainKind kind) {
    TestProbe<Optional<LedgerView>> view = actors.probe();
    pair.tell(new ChainPair.AskView(kind, view.getRef()));
    return view.receiveMessage();
  }
}
