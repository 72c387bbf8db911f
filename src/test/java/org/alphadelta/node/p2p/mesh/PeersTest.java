package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.p2p.Departure;
import org.alphadelta.node.p2p.NoPeers;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerReport;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.root.NodeStatus;
import org.alphadelta.node.runtime.ActorSystemRun;
import org.alphadelta.node.runtime.ActorSystemTest;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the order of connection events. One probe plays both the connection and the chain. */
class PeersTest extends ActorSystemTest {
  private static final Committee MEMBERS = Actors.committee(4, 0);
  private static final GenesisPair PAIR = Pairs.testnet(MEMBERS, 1000);

  private TestProbe<Object> all;
  private ActorRef<Peers.Command> peers;

  @BeforeEach
  void live() {
    actors = new ActorSystemRun(home);
    all = actors.probe();
    KeyPair nodeKey = KeyPair.generate(new SecureRandom());
    PeerSettings settings = NoPeers.settings(nodeKey);
    peers = actors.kit.spawn(Peers.create(settings, Pairs.observer(home, PAIR)));
    peers.tell(
        new Peers.ServeGenesis(
            Recipient.of(
                Destination.GENESIS_STORE,
                actors.<PeerConnection.Event>probe().getRef(),
                event -> event),
            certificates -> {}));
  }

  private void serve() {
    serve(List.of(all.getRef().narrow()));
  }

  private void serve(List<ActorRef<PeerConnection.Event>> fetchers) {
    List<Recipient<?>> recipients =
        fetchers.stream()
            .<Recipient<?>>map(one -> Recipient.of(Destination.BLOCK_FETCHER, one, e -> e))
            .toList();
    peers.tell(new Peers.Serve(PAIR.id(), Scope.FULL, true, MEMBERS, recipients));
  }

  private PeerConnection established() {
    PeerConnection connection = connection(Scope.FULL);
    peers.tell(new Peers.Reported(new PeerReport.Established(connection)));
    return connection;
  }

  /** Asserts that the chains learn of a connection before its messages are routed. */
  private void hearsOf(PeerConnection connection) {
    assertThat(all.receiveMessage()).isEqualTo(new PeerConnection.Opened(connection));
    assertThat(all.receiveMessage()).isInstanceOf(Peer.Route.class);
  }

  private PeerConnection connection(Scope scope) {
    return new PeerConnection(
        all.getRef().narrow(),
        KeyPair.generate(new SecureRandom()).publicKey(),
        new Wanted.Pair(PAIR.id()),
        scope,
        true,
        "127.0.0.1:2",
        new PeerClassification(PeerClass.UNTRUSTED, List.of(), Optional.empty()));
  }

  @Test
  void chainLearnsOfAConnectionBeforeItsMessages() {
    serve();
    hearsOf(established());
  }

  @Test
  void aSearchLearnsOfAConnectionThatWasDialedForAGenesisBeforeItBegan() {
    PeerConnection dialed =
        Records.with(
            Records.with(
                connection(Scope.BOOTSTRAP), "wanted", new Wanted.Unknown(PAIR.id().network(), 0)),
            "inbound",
            false);
    TestProbe<PeerConnection.Event> search = actors.probe();
    peers.tell(new Peers.Reported(new PeerReport.Established(dialed)));

    peers.tell(
        new Peers.Bootstrap(
            Optional.of(
                Recipient.of(Destination.GENESIS_SEARCH, search.getRef(), event -> event))));

    assertThat(search.receiveMessage()).isEqualTo(new PeerConnection.Opened(dialed));
  }

  @Test
  void aPeerComesWithItsFirstConnectionAndLeavesWithItsLast() {
    TestProbe<PeerChange> changes = actors.probe();
    peers.tell(new Peers.Report(changes.getRef()));
    serve();
    PeerConnection search =
        Records.with(
            connection(Scope.BOOTSTRAP), "wanted", new Wanted.Unknown(PAIR.id().network(), 0));
    PeerConnection first = another(search.nodeKey());
    PeerConnection second = another(search.nodeKey());
    peers.tell(new Peers.Reported(new PeerReport.Established(search)));
    peers.tell(new Peers.Reported(new PeerReport.Established(first)));
    assertThat(connected().all()).hasSize(2);
    assertThat(NodeStatus.ConnectedPeer.of(connected()))
        .singleElement()
        .satisfies(peer -> assertThat(peer.pairs()).hasSize(2))
        .returns(Scope.FULL, NodeStatus.ConnectedPeer::scope);

    peers.tell(new Peers.Reported(new PeerReport.HungUp(search.peer())));
    while (!first.standing().silence().isSilentEnoughToReplace()) {
      first.standing().silence().tick(); // so that the next connection replaces it
    }
    peers.tell(new Peers.Reported(new PeerReport.Established(second)));
    assertThat(connected().all()).containsExactly(second);
    assertThat(changes.receiveMessage().departure()).isEmpty();
    changes.expectNoMessage(ActorSystemRun.SILENCE);

    second.close(GoodbyeReason.MISBEHAVED, "");
    peers.tell(new Peers.Reported(new PeerReport.HungUp(second.peer())));
    assertThat(connected().sinceMillis()).isEmpty();
    assertThat(changes.receiveMessage().departure().map(Departure::code)).contains("misbehaved");
  }

  private PeerConnection another(PublicKey nodeKey) {
    PeerConnection connection = Records.with(connection(Scope.FULL), "nodeKey", nodeKey);
    return Records.with(connection, "peer", actors.<Peer.Command>probe().getRef());
  }

  private Peers.Connections connected() {
    TestProbe<Peers.Connections> answer = actors.probe();
    peers.tell(new Peers.Connected(answer.getRef()));
    return answer.receiveMessage();
  }

  @Test
  void repeatedServeDoesNotRepeatOpened() {
    serve();
    PeerConnection connection = established();
    serve();
    serve();
    TestProbe<Peers.Connections> answer = actors.probe();
    peers.tell(new Peers.Connected(answer.getRef()));
    assertThat(answer.receiveMessage().all()).containsExactly(connection);
    hearsOf(connection);
    all.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void chainServedLaterLearnsOfExistingConnections() {
    PeerConnection connection = established();
    assertThat(all.receiveMessage()).isInstanceOf(Peer.Route.class);
    serve();
    hearsOf(connection);
  }

  @Test
  void onlyNewRecipientsLearnOfExistingConnections() {
    serve();
    PeerConnection connection = established();
    hearsOf(connection);
    TestProbe<PeerConnection.Event> delta = actors.probe();
    serve(List.of(all.getRef().narrow(), delta.getRef()));
    assertThat(delta.receiveMessage()).isEqualTo(new PeerConnection.Opened(connection));
    assertThat(all.receiveMessage())
        .isInstanceOfSatisfying(
            Peer.Route.class, route -> assertThat(route.recipients()).hasSize(4));
  }

  /**
   * A transaction or a vote would end the connection of a peer that catches up with an old chain.
   */
  @Test
  void consensusAndMempoolNeverLearnOfAReadOnlyPeer() {
    TestProbe<PeerConnection.Event> refused = actors.probe();
    peers.tell(
        new Peers.Serve(
            PAIR.id(),
            Scope.READ_ONLY,
            false,
            MEMBERS,
            List.of(
                Recipient.of(Destination.MEMPOOL, refused.getRef(), event -> event),
                Recipient.of(Destination.CONSENSUS, refused.getRef(), event -> event),
                Recipient.of(Destination.BLOCK_SERVER, all.getRef(), event -> event))));
    PeerConnection connection = connection(Scope.READ_ONLY);
    peers.tell(new Peers.Reported(new PeerReport.Established(connection)));
    hearsOf(connection);
    refused.expectNoMessage(ActorSystemRun.SILENCE);
  }

  @Test
  void dialedNodesToWhichNoAddressLeadsDoNotPileUp() {
    serve();
    List<PeerConnection> dialed =
        IntStream.rangeClosed(0, DialPlan.MAX_GOSSIPED)
            .mapToObj(i -> Records.with(another(Actors.v(10 + i)), "inbound", false))
            .toList();
    dialed.forEach(one -> peers.tell(new Peers.Reported(new PeerReport.Established(one))));
    assertThat(connected().all()).isEqualTo(dialed);
    actors.time.timePasses(Duration.ofMillis(200));
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> dialed.getLast().standing().departure(),
            Departure.byThisNode(GoodbyeReason.SLOT_NEEDED)::equals);
    assertThat(dialed.getFirst().standing().departure()).isEqualTo(Departure.LOST);
  }
}
