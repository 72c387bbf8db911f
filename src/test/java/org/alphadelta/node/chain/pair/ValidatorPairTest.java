package org.alphadelta.node.chain.pair;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.google.common.collect.Lists;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs both chains of a sole validator in real time, with real consensus, stores and signing
 * states. The test plays the node and the peers.
 */
@Tag("campaign")
class ValidatorPairTest {
  private static final GenesisPair PAIR = Pairs.testnet(1);
  private static final Hash NOTHING = Sha256.plain(Bytes.EMPTY);

  @TempDir private Path home;
  private final Map<ChainKind, Long> heights = new EnumMap<>(ChainKind.class);
  private ActorTestKit kit;
  private TestProbe<ChainPair.Notification> node;
  private TestProbe<Peers.Command> peers;
  private ActorRef<ChainPair.Command> pair;
  private NodeEnvironment environment;

  @BeforeEach
  void open() throws Exception {
    kit = ActorSystemRun.inRealTime(home);
    node = kit.createTestProbe();
    peers = kit.createTestProbe();
    start();
  }

  private void start(KeyPair... laterKeys) {
    KeyPair self = Actors.pair(1);
    Signer[] keys = Lists.asList(self, laterKeys).toArray(Signer[]::new);
    environment =
        Pairs.serving(Pairs.ofNewKey(Pairs.withKeys(Pairs.observer(home, PAIR), keys)), PAIR.id());
    pair =
        kit.spawn(
            ChainPair.create(
                PAIR,
                Pairs.staying(PAIR),
                Optional.empty(),
                new ChainEnvironment(environment, Pairs.settings(self.publicKey())),
                Pairs.wiring(node.getRef(), peers.getRef())));
  }

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  /** Collects notifications up to this height, and asserts that none reports an unsafe state. */
  private List<ChainPair.Notification> until(ChainKind kind, long height) {
    List<ChainPair.Notification> all = new ArrayList<>();
    while (heights.getOrDefault(kind, 0L) < height) {
      ChainPair.Notification next = node.receiveMessage();
      assertThat(next).isNotInstanceOf(ChainPair.Unsafe.class);
      all.add(next);
      if (next instanceof ChainPair.Advanced advanced) {
        heights.merge(advanced.kind(), advanced.view().height(), Math::max);
      }
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void bothChainsGrowAndAlphaStopsAtTheLeaveHeightInAnyCommandOrder(long seed) {
    List<ChainPair.Command> commands = new ArrayList<>();
    Collections.addAll(
        commands,
        new ChainPair.StartDelta(),
        new ChainPair.StartDelta(),
        new ChainPair.LeaveAlpha(5),
        new ChainPair.LeaveAlpha(5),
        pay(ChainKind.ALPHA),
        pay(ChainKind.DELTA));
    Collections.shuffle(commands, new Random(seed));
    commands.forEach(pair::tell);
    List<ChainPair.Notification> all = until(ChainKind.ALPHA, 5);
    all.addAll(until(ChainKind.DELTA, 4));
    assertThat(heights).containsEntry(ChainKind.ALPHA, 5L);
    assertThat(all).hasAtLeastOneElementOfType(ChainPair.AlphaLastHeightStored.class);
  }

  /** The height is far ahead of the chain, as for a validator that a certificate activates. */
  @Test
  void lastSignableHeightIsDurableWhenAnnounced() throws Exception {
    pair.tell(new ChainPair.LeaveAlpha(1_000));
    ChainPair.Notification next = node.receiveMessage();
    while (!(next instanceof ChainPair.AlphaLastHeightStored)) {
      next = node.receiveMessage();
    }
    FileSignState onDisk = Pairs.signState(home, PAIR.id().chain(ChainKind.ALPHA));
    assertThat(onDisk.load().flatMap(SignRecord::lastHeight)).contains(1_000L);
  }

  private static ChainPair.Command pay(ChainKind kind) {
    return new ChainPair.Submit(kind, TestChains.pay(Actors.v(3), 1), Optional.empty());
  }

  @Test
  void survivesInvalidPeerMessagesInAnyOrder() {
    pair.tell(new ChainPair.StartDelta());
    List<Recipient<?>> recipients = List.of();
    while (recipients.size() < 8) {
      if (peers.receiveMessage() instanceof Peers.Serve serve) {
        recipients = serve.recipients();
      }
    }
    TestProbe<Peer.Command> answers = kit.createTestProbe();
    PeerConnection hostile =
        Records.with(FakePeer.ofMember(answers.getRef(), 1, PAIR), "nodeKey", Actors.v(2));
    List<PeerConnection.Event> events = new ArrayList<>();
    events.add(new PeerConnection.Opened(hostile));
    events.add(new PeerConnection.Opened(hostile));
    events.add(new PeerConnection.Closed(hostile));
    for (ChainKind kind : ChainKind.values()) {
      for (PeerMessage message : wrong(kind)) {
        events.add(new PeerConnection.Received(hostile, message, events.size(), 0));
      }
    }
    Random random = new Random(7);
    for (int round = 0; round < 10; round++) {
      Collections.shuffle(events, random);
      for (PeerConnection.Event event : events) {
        recipients.forEach(to -> tell(to, event));
      }
      until(ChainKind.ALPHA, heights.getOrDefault(ChainKind.ALPHA, 0L) + 1);
    }
    until(ChainKind.DELTA, 3);
  }

  private static <T> void tell(Recipient<T> to, PeerConnection.Event event) {
    if (!(event instanceof PeerConnection.Received received)
        || received.message().frameKind().isFor(to.destination())) {
      to.actor().tell(to.as().apply(event));
    }
  }

  /** Returns messages with a wrong key, a wrong height or an invalid value. */
  private static List<PeerMessage> wrong(ChainKind kind) {
    KeyPair byzantine = Actors.pair(2);
    Vote vote = new Vote(VoteType.PRECOMMIT, 3, 0, Optional.of(NOTHING), Actors.v(1));
    Signature signature = byzantine.sign(vote.signingBytes(PAIR.id().chain(kind)));
    BlockProposal proposal =
        new BlockProposal(Long.MAX_VALUE, 0, NOTHING, Optional.empty(), Actors.v(1));
    return List.of(
        frame(kind, new ConsensusMessage.VoteMessage(new SignedVote(vote, signature))),
        frame(
            kind,
            new ConsensusMessage.ProposalMessage(
                new SignedProposal(proposal, signature, Optional.empty()),
                Optional.of(Bytes.utf8("no block")))),
        frame(kind, new ConsensusMessage.ValueResponse(2, NOTHING, Bytes.utf8("no block"))),
        new PeerMessage.ChainStatus(kind, Long.MAX_VALUE, NOTHING, 0),
        new PeerMessage.BlocksRequest(kind, Long.MAX_VALUE, 1),
        new PeerMessage.BlocksResponse(kind, List.of(Bytes.utf8("no block"))));
  }

  private static PeerMessage frame(ChainKind kind, ConsensusMessage message) {
    return new PeerMessage.ConsensusFrame(kind, message);
  }

  @Test
  void answersAViewRequestThatArrivesWhileTheChainOpens() {
    TestProbe<Optional<LedgerView>> requester = kit.createTestProbe();
    pair.tell(new ChainPair.AskView(ChainKind.ALPHA, requester.getRef()));
    assertThat(requester.receiveMessage()).isPresent();
  }

  @Test
  void bothChainsGoOnWithARotatedKeyThroughRestartsAroundItsFirstHeight() throws Exception {
    KeyPair next = Actors.pair(2);
    environment
        .keys()
        .orElseThrow()
        .add(((HomeSigner) environment.signStates().orElseThrow()).guard(next));
    pair.tell(new ChainPair.StartDelta());
    until(ChainKind.DELTA, 1);
    Application application =
        Application.sign(PAIR.id().chain(ChainKind.ALPHA), next, Optional.of(Actors.v(1)));
    pair.tell(
        new ChainPair.Submit(
            ChainKind.ALPHA,
            new Payload.ProposeChange(new ValidatorChange.Rotate(Actors.v(1), application)),
            Optional.empty()));
    long effective = effectiveHeight(headWhen(ChainKind.ALPHA, head -> effectiveHeight(head) > 0));

    for (long height = effective - 2; height <= effective; height++) {
      long wanted = height;
      headWhen(ChainKind.ALPHA, head -> head.height() >= wanted);
      kit.stop(pair);
      node = kit.createTestProbe();
      start(next);
      pair.tell(new ChainPair.StartDelta());
    }

    headWhen(ChainKind.DELTA, head -> head.committee().contains(next.publicKey()));

    headWhen(ChainKind.DELTA, head -> head.height() > head.committees().lastChangeHeight());
    headWhen(ChainKind.ALPHA, head -> head.height() > effective + 1);
    assertThat(environment.validator().map(Signer::publicKey)).contains(next.publicKey());
    kit.stop(pair);
    for (ChainKind kind : ChainKind.values()) {
      SignRecord record = Pairs.signState(home, PAIR.id().chain(kind)).load().orElseThrow();
      assertThat(record.last().orElseThrow().author()).isEqualTo(next.publicKey());
      assertThat(record.lastHeight()).isEmpty();
    }
  }

  private static long effectiveHeight(ChainHead head) {
    return head.state().governance().changes().lastEffectiveHeight();
  }

  /** Waits for a head that satisfies a condition, and asserts that the pair stays safe and open. */
  private ChainHead headWhen(ChainKind kind, Predicate<ChainHead> wanted) {
    long end = System.nanoTime() + ActorSystemRun.PATIENCE.toNanos();
    while (System.nanoTime() - end < 0) {
      ChainPair.Advanced next = node.expectMessageClass(ChainPair.Advanced.class);
      if (next.kind() == kind && wanted.test(next.view().head())) {
        return next.view().head();
      }
    }
    throw new AssertionError(kind + " did not reach the expected state");
  }
}
