package org.alphadelta.node.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.PairWiring;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.Ledger;
import org.alphadelta.protocol.ledger.LedgerStep;
import org.alphadelta.protocol.ledger.StoredAlphaView;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.protocol.wire.PeerMessage.BlocksResponse;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sole validator's chain has voted for a version of the rules that this build lacks. */
class UnknownRulesTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(1);

  /** Its Alpha ends with the last block of the known version. */
  private static final TestChains CHAINS = votedIn();

  private static final CertifiedBlock LAST_OLD = CHAINS.alphaBlocks.getLast();

  private ChainEnvironment environment;

  private static TestChains votedIn() {
    TestChains chains = Pairs.chains(PAIR);
    Pairs.include(
        chains, 1, new Payload.ProposeChange(Pairs.toUnknownRules(chains.alpha.parameters())));
    Hash id = chains.alpha.state().governance().changes().openChanges().getFirst().id();
    Pairs.include(chains, 1, new Payload.VoteOnChange(id, Ballot.YES));
    chains.alphaTo(change(chains, id).noticeEndsHeight() + 1);
    Pairs.include(
        chains, 1, new Payload.ConfirmSync(id, change(chains, id).challenges().getLast()));
    chains.alphaBlock();
    chains.alphaTo(change(chains, id).effectiveHeight().orElseThrow() - 1);
    return chains;
  }

  private static ChangeProposal change(TestChains chains, Hash id) {
    return chains.alpha.state().governance().changes().get(id).orElseThrow();
  }

  @BeforeEach
  void open() {
    actors = new ActorSystemRun(home);
    environment =
        new ChainEnvironment(
            Pairs.machine(home, Pairs.pins(PAIR), Optional.of(Actors.pair(1))),
            Pairs.settings(Actors.v(1)));
  }

  @Test
  void theLedgerStoresTheLastOldBlockAndKeepsItFromConsensus() {
    LevelBlockStore store = openBlockStore();
    ChainOrigin origin = store.initialize(CHAINS.alpha.origin());
    TestProbe<ChainLedger.Notification> pair = actors.probe();
    TestProbe<ChainLedger.Taken> taken = actors.probe();
    ActorRef<ChainLedger.Command> ledger =
        actors.kit.spawn(
            ChainLedger.create(
                environment,
                new StoredChain(
                    PAIR.alpha(),
                    ChainHead.genesis(origin),
                    store,
                    new StoredAlphaView(origin, store)),
                pair.getRef()));

    for (CertifiedBlock block : CHAINS.alphaBlocks) {
      pair.expectMessageClass(ChainLedger.Advanced.class); // neither proposal nor approval stops it
      ledger.tell(new ChainLedger.Take(BlockBatch.of(block), taken.getRef()));
    }

    pair.expectMessageClass(ChainLedger.RulesUnknown.class);
    taken.receiveSeveralMessages(CHAINS.alphaBlocks.size());
    pair.expectNoMessage(Duration.ZERO);
    assertThat(store.height()).isEqualTo(LAST_OLD.block().height());
  }

  @Test
  void noBlockIsExecutedUnderThem() {
    CertifiedBlock firstNew = TestChains.certify(CHAINS.alpha, CHAINS.build(CHAINS.alpha));

    assertThat(Ledger.apply(CHAINS.alpha, firstNew, CHAINS.view, TestChains.VERIFIER))
        .isInstanceOfSatisfying(
            LedgerStep.Contradicted.class,
            step -> assertThat(step.rejection().code()).isEqualTo("rules-unknown"));
  }

  @Test
  void aLaterStartStopsTheNodeBeforeItSigns() throws IOException {
    storeBlocks();
    Pairs.serving(environment.node(), PAIR.id());

    TestProbe<ChainPair.Notification> node = start(PAIR, Pairs.staying(PAIR));

    node.expectMessageClass(ChainPair.RulesUnknown.class);
    node.expectNoMessage(ActorSystemRun.SILENCE);
    assertThat(Pairs.signState(home, CHAINS.alpha.chain()).load().flatMap(SignRecord::last))
        .isEmpty();
  }

  @Test
  void soDoesAGenesisThatNamesThem() {
    GenesisPair pair = Pairs.underUnknownRules(PAIR);

    start(pair, Pairs.staying(pair)).expectMessageClass(ChainPair.RulesUnknown.class);
  }

  @Test
  void theKeysOfALeftChainCannotStopTheNode() {
    storeBlocks();
    FollowPolicy later = Pairs.staying(Pairs.first(NetworkId.MAINNET, PAIR.committee()));

    LoggingTestKit.warn("rules-unknown")
        .expect(actors.kit.system(), () -> start(PAIR, later))
        .expectNoMessage(Duration.ZERO);
  }

  @Test
  void blockSyncTakesTheOldBlocksBeforeOneThatItCannotDecode() {
    Bytes newKind = Bytes.utf8("a block with a new kind of transaction");
    CommittedBlock earlier = CommittedBlock.of(CHAINS.alphaBlocks.getFirst());
    CommittedBlock last = CommittedBlock.of(LAST_OLD);

    assertThat(
            new BlocksResponse(ChainKind.ALPHA, List.of(last.canonical(), newKind))
                .decode()
                .toOptional())
        .contains(List.of(last));
    assertThat(
            new BlocksResponse(ChainKind.ALPHA, List.of(earlier.canonical(), newKind))
                .decode()
                .toOptional())
        .isEmpty();
  }

  /** A snapshot may have been taken long after the version has started. */
  @Test
  void aStateThatOnlyThoseRulesCanDecodeIsNoDamage() {
    List<StateTree> trees = new ArrayList<>(CHAINS.alpha.state().trees());
    trees.add(
        trees.removeLast().with(new TreeMap<>(Map.of(Bytes.utf8("new"), Bytes.utf8("kind")))));
    ChainState state = ChainState.lazy(NetworkId.TESTNET, ChainKind.ALPHA, trees);
    Block block =
        new Block(Records.with(LAST_OLD.block().header(), "stateRoot", state.root()), List.of());
    LevelBlockStore store = openBlockStore();
    ChainOrigin origin = store.initialize(CHAINS.alpha.origin());
    for (CertifiedBlock old : CHAINS.alphaBlocks.subList(0, CHAINS.alphaBlocks.size() - 1)) {
      store.append(
          old, PAIR.committee(), CHAINS.alphaHeads.get((int) old.block().height()).state());
    }
    store.append(TestChains.certify(CHAINS.alpha, block), CHAINS.alpha.committee(), state);

    assertThat(ChainHead.restore(origin, store).parameters()).isEqualTo(CHAINS.alpha.parameters());
  }

  @Test
  void theJavaScriptVerifierHasTheSameVersions() {
    assertThat(Path.of("src/main/resources/org/alphadelta/console/verifier/messages.js"))
        .content()
        .contains("NEWEST_RULES = " + RulesVersion.newest() + "n;");
  }

  private void storeBlocks() {
    try (LevelBlockStore store =
        LevelBlockStore.open(new HomeLayout(home).blocks(PAIR.id(), ChainKind.ALPHA))) {
      CHAINS.storeAlpha(store);
    }
  }

  private TestProbe<ChainPair.Notification> start(GenesisPair pair, FollowPolicy followPolicy) {

    TestProbe<ChainPair.Notification> node = actors.probe();
    PairWiring links = Pairs.wiring(node.getRef(), actors.<Peers.Command>probe().getRef());
    actors.kit.spawn(ChainPair.create(pair, followPolicy, Optional.empty(), environment, links));
    return node;
  }
}
