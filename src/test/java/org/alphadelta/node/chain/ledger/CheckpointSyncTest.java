package org.alphadelta.node.chain.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.alphadelta.Records;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.blocksync.BlockFetcher;
import org.alphadelta.node.chain.consensus.Consensus;
import org.alphadelta.node.chain.monitor.Freshness;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.BlockPin;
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
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.sync.AncestorQuery;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.junit.jupiter.api.Test;

/** The only founder has left in an upgrade. Its key then signs other blocks, which execute well. */
class CheckpointSyncTest extends ActorSystemTest {
  private static final GenesisPair PAIR = Pairs.testnet(1);
  private static final int SPLIT = 32;

  /** Both histories share the blocks up to this height. */
  private static final int SHARED = 4;

  private static final TestChains REAL = history(false);
  private static final TestChains FORGED = history(true);
  private static final PeerMessage CLAIM =
      new PeerMessage.ChainStatus(ChainKind.ALPHA, SPLIT, FORGED.alpha.hash(), 0);

  private LevelBlockStore store;
  private NodeEnvironment node;
  private TestProbe<ChainLedger.Notification> pair;
  private ActorRef<ChainLedger.Command> ledger;
  private ActorRef<BlockFetcher.Command> fetcher;

  private static TestChains history(boolean theft) {
    TestChains chains = Pairs.chains(PAIR);
    if (theft) {
      Pairs.include(chains, 1, TestChains.pay(Actors.v(9), 500));
    }
    chains.upgrade(
        Records.with(
            Pairs.terms(PAIR, Pairs.successor(PAIR, 1, 1), SPLIT), "readinessRequired", false),
        List.of(1));
    return chains;
  }

  private static Header header(TestChains chains, long height) {
    return chains.alphaBlocks.get((int) height - 1).block().header();
  }

  private void start(Pins pins, TestChains stored, int height) {
    actors = new ActorSystemRun(home);
    pair = actors.probe();
    node = Pairs.machine(home, pins, Optional.empty());
    var environment =
        new ChainEnvironment(
            node, Pairs.settings(Actors.v(9), 10, InstantSource.system(), () -> 0));
    store = openBlockStore();
    ChainOrigin origin = store.initialize(stored.alpha.origin());
    StoredAlphaView alpha = new StoredAlphaView(origin, store);
    ChainHead head = ChainHead.genesis(origin);
    for (CertifiedBlock block : stored.alphaBlocks.subList(0, height)) {
      head =
          ((LedgerStep.Applied) Ledger.apply(head, block, alpha, TestChains.VERIFIER))
              .storeIn(store);
    }
    ledger =
        actors.kit.spawn(
            ChainLedger.create(
                environment,
                new StoredChain(PAIR.alpha(), head, store, alpha),
                LagReports.filterOut(actors, pair.getRef())));
    pair.expectMessageClass(ChainLedger.Advanced.class);
    TestProbe<Consensus.EvidenceFound> evidence = actors.probe();
    fetcher = actors.kit.spawn(BlockFetcher.create(environment, head, ledger, evidence.getRef()));
  }

  private void startKnowingTheSplit(TestChains stored, int height) {
    start(Pairs.pins(PAIR), stored, height);
    show(REAL);
  }

  private void show(TestChains chains) {
    node.trust()
        .updateAndSave(
            trust ->
                trust.withPeerHistory(
                    History.of(chains.alpha.chain())
                        .withHeaderIfCommitteeChanges(header(chains, SPLIT))));
  }

  /** Sends the blocks from the requested height up to {@code last} as one batch. */
  private FakePeer sendsBlocks(String name, TestChains chains, int last) {
    return sendsBlocks(name, from -> TestChains.batch(chains.alphaBlocks.subList(from - 1, last)));
  }

  private FakePeer sendsBlocks(String name, IntFunction<BlockBatch> batchFrom) {
    FakePeer peer =
        new FakePeer(actors, name, event -> fetcher.tell(new BlockFetcher.Event(event)))
            .connects()
            .says(new PeerMessage.ChainStatus(ChainKind.ALPHA, SPLIT + 1, REAL.alpha.hash(), 0));
    BlockBatch batch = batchFrom.apply((int) peer.hears(PeerMessage.BlocksRequest.class).from());
    return peer.says(
        new PeerMessage.BlocksResponse(
            ChainKind.ALPHA,
            batch.toCommittedBlocks().stream().map(CommittedBlock::canonical).toList()));
  }

  /** Answers the peer's next request for a proof from the true chain. */
  private void sendsTrueProof(FakePeer peer) {
    isHeld(Freshness.State.AWAITS_PROOF);
    answerQuery(peer);
  }

  private static void answerQuery(FakePeer peer) {
    AncestorQuery query = peer.hears(StateMessage.AncestorRequest.class).query();
    peer.says(
        new StateMessage.AncestorResponse(query, query.answer(REAL.inMemory(ChainKind.ALPHA))));
  }

  private void isHeld(Freshness.State why) {
    pair.expectMessage(new ChainLedger.SyncHeld(ChainKind.ALPHA, Optional.of(why)));
  }

  private void reachesTheSplit() {
    pair.awaitAssert(
        ActorSystemRun.PATIENCE,
        () -> assertThat(store.header(SPLIT)).hasValue(header(REAL, SPLIT)));
  }

  @Test
  void dropsAPeerWithBlocksOfADepartedFounder() {
    startKnowingTheSplit(REAL, SHARED);
    FakePeer byzantine = sendsBlocks("byzantine", FORGED, 10);
    sendsTrueProof(byzantine);
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED))
        .isEqualTo(
            AncestorProof.notAncestor(header(FORGED, 10), BlockId.of(header(REAL, SPLIT)))
                .sentence());
    assertThat(store.height()).isEqualTo(SHARED);
    byzantine.hangsUp();
    answerQuery(sendsBlocks("honest", REAL, 20));
    pair.awaitAssert(ActorSystemRun.PATIENCE, () -> assertThat(store.height()).isEqualTo(20));
  }

  @Test
  void theCheckpointItselfNeedsNoProof() {
    startKnowingTheSplit(REAL, SHARED);
    sendsBlocks("honest", REAL, SPLIT);
    reachesTheSplit();
  }

  @Test
  void asksForNoBlockUntilThePeersHaveShownTheirChanges() {
    start(Pairs.pins(PAIR), REAL, SHARED);
    node.trust().markCommitteePollPending(PAIR.id());
    FakePeer early = claimsMoreBlocks();
    early.hearsNothing();

    node.trust().markCommitteePollDone(PAIR.id());
    early.says(CLAIM).hears(PeerMessage.BlocksRequest.class);
  }

  /** The new chains would inherit their accounts from these blocks. */
  @Test
  void asksForNoBlockOfAChainBeforeThePinnedGeneration() {
    start(Pins.of(Pairs.successor(PAIR, 1, 1)), REAL, SHARED);

    claimsMoreBlocks().hearsNothing();
  }

  private FakePeer claimsMoreBlocks() {
    FakePeer peer =
        new FakePeer(actors, "old key", event -> fetcher.tell(new BlockFetcher.Event(event)))
            .connects();
    peer.hears(PeerMessage.ChainStatus.class);
    return peer.says(CLAIM);
  }

  @Test
  void aValidatorStillVotesOnACheckpointWhoseBlockIsWithheld() {
    startKnowingTheSplit(REAL, SHARED);
    var environment = new ChainEnvironment(node, Pairs.settings(Actors.v(9)));

    assertThat(
            REAL.alphaHeads.stream()
                .filter(environment::isVotingAllowedByTrust)
                .map(ChainHead::nextHeight))
        .containsExactly((long) SPLIT, SPLIT + 1L);
  }

  @Test
  void appliesNothingDuringADispute() {
    startKnowingTheSplit(REAL, SHARED);
    show(FORGED);
    sendsBlocks("byzantine", FORGED, 10);
    isHeld(Freshness.State.DISPUTED);
    assertThat(store.height()).isEqualTo(SHARED);
  }

  @Test
  void aDecisionBelowACheckpointIsLeftToBlockSync() {
    startKnowingTheSplit(REAL, SHARED);
    CertifiedBlock forged = FORGED.alphaBlocks.get(SHARED);
    ledger.tell(new ChainLedger.Decided(forged.block().canonical(), forged.certificate()));
    pair.expectMessage(new ChainLedger.Postponed(ChainKind.ALPHA, forged));
  }

  @Test
  void waitsIfItsBlocksDoNotLeadToAShownCheckpoint() {
    startKnowingTheSplit(FORGED, SHARED + 1);
    sendsTrueProof(sendsBlocks("honest", REAL, 10));
    isHeld(Freshness.State.DIVERGED);
  }

  @Test
  void stopsIfItsBlocksDoNotLeadToThePinnedBlock() {
    start(pinningBlock20(), FORGED, SHARED + 1);
    sendsTrueProof(sendsBlocks("honest", REAL, 10));
    pair.expectMessageClass(ChainLedger.SyncHeld.class);
    assertThat(pair.expectMessageClass(ChainLedger.Contradicted.class).reason())
        .contains("pinned block 20");
  }

  private static Pins pinningBlock20() {
    BlockPin pin = BlockPin.of(History.of(REAL.alpha.chain()), 20, header(REAL, 20).hash());
    Pins named = Records.with(Pairs.pins(PAIR), "genesis", Optional.of(PAIR.id()));
    return Records.with(named, "blocks", Map.of(ChainKind.ALPHA, pin));
  }

  @Test
  void dropsAPeerWhoseBatchPassesThePinWithAnotherBlock() {
    start(pinningBlock20(), REAL, SHARED);
    assertThat(sendsBlocks("byzantine", FORGED, 25).isClosed(GoodbyeReason.MISBEHAVED))
        .isEqualTo(
            AncestorProof.notAncestor(header(FORGED, 20), BlockId.of(header(REAL, 20))).sentence());
  }

  @Test
  void theBlocksAfterThePinMustLeadToTheNextCheckpoint() {
    start(pinningBlock20(), REAL, SHARED);
    show(REAL);
    FakePeer peer = sendsBlocks("honest", REAL, 25);
    assertThat(peer.hears(StateMessage.AncestorRequest.class).query())
        .isEqualTo(new AncestorQuery(REAL.alpha.chain(), 25, BlockId.of(header(REAL, SPLIT))));
    assertThat(store.height()).isEqualTo(SHARED);
  }

  /** Its first block has another parent, which would prove that this node is on a false chain. */
  @Test
  void aBrokenBatchThatEndsWithThePinDoesNotStopTheNode() {
    start(pinningBlock20(), REAL, SHARED + 1);
    List<Block> linked = TestChains.batch(FORGED.alphaBlocks.subList(SHARED + 1, 20)).linked();
    FakePeer byzantine =
        sendsBlocks("byzantine", from -> new BlockBatch(linked, REAL.alphaBlocks.get(19)));
    assertThat(byzantine.isClosed(GoodbyeReason.MISBEHAVED)).contains("Block 19");
  }
}
