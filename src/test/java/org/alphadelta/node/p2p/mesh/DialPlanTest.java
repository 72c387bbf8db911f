package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.p2p.Dialing;
import org.alphadelta.node.p2p.HeapShare;
import org.alphadelta.node.p2p.NoPeers;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.junit.jupiter.api.Test;

/** Tests which of many addresses a node dials while it searches for a genesis. */
class DialPlanTest {
  private static final int PEERS = 100;

  private final ServedPairs served = new ServedPairs(NetworkId.TESTNET, Optional.empty());
  private final Dialing dialing = new Dialing();

  /** A plan and the address book that supplies its gossiped addresses. */
  private record Planned(DialPlan plan, AddressBook book) {}

  /** Returns a plan with this many configured peers. */
  private Planned plan(int configured) {
    Map<ListenAddress, Optional<PublicKey>> peers =
        IntStream.rangeClosed(1, configured)
            .mapToObj(port -> new ListenAddress("10.0.0.1", port))
            .collect(Collectors.toMap(address -> address, address -> Optional.empty()));
    PeerSettings none = NoPeers.settings(KeyPair.generate(new SecureRandom()));
    PeerSettings roomy = Records.with(none, "memory", new HeapShare(1 << 30, 40, PEERS));
    PeerSettings settings = Records.with(roomy, "peers", peers);
    NodeEnvironment environment = Pairs.observer(Path.of("home"), Pairs.testnet(4));
    served.setGenesisSearch(
        Optional.of(
            Recipient.of(
                Destination.GENESIS_SEARCH,
                TestInbox.<PeerConnection.Event>create().getRef(),
                event -> event)));
    AddressBook book = new AddressBook(settings, environment, served);
    return new Planned(new DialPlan(settings, environment, served, book, dialing), book);
  }

  @Test
  void fewAreDialedAtOnceAndThoseThatFailedWaitForTheOthers() {
    DialPlan plan = plan(PEERS).plan();
    Set<Dialing.Attempt> dialed = new HashSet<>();
    for (long now = 0; dialed.size() < PEERS; now += 10_000) {
      List<Dialing.Attempt> due = plan.selectNextAttempts(List.of(), now);
      assertThat(due).hasSizeLessThanOrEqualTo(16);
      if (dialed.size() + due.size() <= PEERS) {
        assertThat(dialed).doesNotContainAnyElementsOf(due);
      }
      for (Dialing.Attempt attempt : due) {
        ActorRef<Peer.Command> peer = TestInbox.<Peer.Command>create().getRef();
        dialing.onDialStarted(attempt, peer);
        dialing.onConnectionEnded(peer);
        dialing.recordFailure(attempt, now);
      }
      dialed.addAll(due);
    }
  }

  @Test
  void aSearchNamesTheRunningNetworkIfThatIsLaterThanThePinnedOne() {
    DialPlan plan = plan(1).plan();
    GenesisPairId pinned = Pairs.testnet(4).id();

    served.setCurrentPair(new GenesisPairId(NetworkId.DEVNET, 0, pinned.alpha(), pinned.delta()));
    assertThat(plan.selectNextAttempts(List.of(), 0))
        .map(a -> a.wanted().network())
        .containsExactly(NetworkId.TESTNET);

    served.setCurrentPair(new GenesisPairId(NetworkId.MAINNET, 0, pinned.alpha(), pinned.delta()));
    assertThat(plan.selectNextAttempts(List.of(), 0))
        .map(a -> a.wanted().network())
        .containsExactly(NetworkId.MAINNET);
  }

  @Test
  void aSentryWithoutChainsIsAlsoAskedForEarlierNetworks() {
    DialPlan plan = plan(1).plan();
    GenesisPairId pinned = Pairs.testnet(4).id();
    served.setCurrentPair(new GenesisPairId(NetworkId.MAINNET, 0, pinned.alpha(), pinned.delta()));
    ListenAddress sentry = new ListenAddress("10.0.0.1", 1);
    ActorRef<Peer.Command> peer = TestInbox.<Peer.Command>create().getRef();

    for (NetworkId network : List.of(NetworkId.MAINNET, NetworkId.TESTNET)) {
      List<Dialing.Attempt> due =
          plan.sentryFallbackAttempts(sentry, Optional.empty(), List.of(), 0);
      assertThat(due).map(a -> a.wanted().network()).containsExactly(network);
      dialing.onDialStarted(due.getFirst(), peer);
      assertThat(plan.sentryFallbackAttempts(sentry, Optional.empty(), List.of(), 0)).isEmpty();
      dialing.onConnectionEnded(peer);
    }
  }

  @Test
  void aSearchAlsoDialsAPeerThatHasDialedForItsOwnSearch() {
    Planned planned = plan(1);
    Dialing.Attempt attempt = planned.plan().selectNextAttempts(List.of(), 0).getFirst();
    planned.book().recordNodeAt(attempt.address(), Actors.v(9));
    for (boolean inbound : List.of(true, false)) {
      PeerConnection search =
          new PeerConnection(
              TestInbox.<Peer.Command>create().getRef(),
              Actors.v(9),
              attempt.wanted(),
              Scope.BOOTSTRAP,
              inbound,
              "peer:1",
              new PeerClassification(PeerClass.PINNED, List.of(), Optional.empty()));
      assertThat(
              planned
                  .plan()
                  .selectNextAttempts(
                      List.of(new ConnectionSlots.Slot(search, Optional.empty(), 0)), 0))
          .hasSize(inbound ? 1 : 0);
    }
  }

  @Test
  void aClosedPairIsDialedForUntilItsSuccessorRuns() {
    DialPlan plan = plan(1).plan();
    GenesisPair old = Pairs.testnet(4);
    served.setGenesisSearch(Optional.empty());
    served.registerPair(
        new Peers.Serve(old.id(), Scope.READ_ONLY, false, old.committee(), List.of()));

    served.setCurrentPair(old.id());
    assertThat(plan.selectNextAttempts(List.of(), 0)).hasSize(1);
    served.setCurrentPair(Pairs.testnet(3).id());
    assertThat(plan.selectNextAttempts(List.of(), 0)).isEmpty();
  }

  @Test
  void aNodeWhoseMembersHaveAllLeftDialsGossipedAddresses() {
    Planned planned = plan(0);
    GenesisPair old = Pairs.testnet(4);
    served.setGenesisSearch(Optional.empty());
    served.registerPair(new Peers.Serve(old.id(), Scope.FULL, true, old.committee(), List.of()));
    planned.book().storeNewEndpoints(List.of(endpointOf(9)), "a", 0);
    assertThat(planned.plan().selectNextAttempts(List.of(), 0))
        .map(a -> a.address().port())
        .containsExactly(9);
    planned.book().storeNewEndpoints(List.of(endpointOf(1)), "a", 0);
    assertThat(planned.plan().selectNextAttempts(List.of(), 0))
        .map(a -> a.address().port())
        .containsExactly(1);
  }

  private static SignedEndpoint endpointOf(int validator) {
    PublicKey key = Actors.v(validator);
    ListenAddress address = new ListenAddress("10.0.0.2", validator);
    return SignedEndpoint.sign(
        new Endpoint(NetworkId.TESTNET, key, key, Optional.of(address), 1, List.of()),
        Actors.pair(validator));
  }

  @Test
  void dialsAtMostEightGossipedAddressesAtOnce() {
    Planned planned = plan(0);
    for (int i = 5; i <= 24; i++) {
      KeyPair outsider = Actors.pair(i);
      Endpoint gossiped =
          new Endpoint(
              NetworkId.TESTNET,
              outsider.publicKey(),
              outsider.publicKey(),
              Optional.of(new ListenAddress("10.0.0.2", i)),
              1,
              List.of());
      planned
          .book()
          .storeNewEndpoints(List.of(SignedEndpoint.sign(gossiped, outsider)), "a peer", 0);
    }
    List<Dialing.Attempt> due = planned.plan().selectNextAttempts(List.of(), 0);
    assertThat(due).hasSize(8);
    ActorRef<Peer.Command> first = TestInbox.<Peer.Command>create("first").getRef();
    due.forEach(one -> dialing.onDialStarted(one, TestInbox.<Peer.Command>create().getRef()));
    dialing.onDialStarted(due.getFirst(), first);
    assertThat(planned.plan().selectNextAttempts(List.of(), 0)).isEmpty();
    dialing.onConnectionEnded(first);
    assertThat(planned.plan().selectNextAttempts(List.of(), 0)).hasSize(1);
  }

  @Test
  void connectionThatOpensBetweenTwoSearchesReachesTheSearch() {
    ServedPairs pairs = new ServedPairs(NetworkId.TESTNET, Optional.empty());
    Recipient<?> search =
        Recipient.of(
            Destination.GENESIS_SEARCH,
            TestInbox.<PeerConnection.Event>create().getRef(),
            event -> event);
    pairs.setGenesisSearch(Optional.of(search));
    pairs.setGenesisSearch(Optional.empty());

    PeerConnection late =
        FakePeer.connection(TestInbox.<Peer.Command>create().getRef(), "late", PeerClass.PINNED);
    assertThat(pairs.isSearchingForGenesis()).isFalse();
    assertThat(pairs.recipients(late)).containsExactly(search);
  }
}
