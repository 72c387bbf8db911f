package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import com.google.common.collect.Iterables;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.p2p.KeySigning;
import org.alphadelta.node.p2p.KnownEndpoint;
import org.alphadelta.node.p2p.NoPeers;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.runtime.FakePeer;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.SignatureChecks;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.junit.jupiter.api.Test;

/** A book that knows four members, in a network whose governors they are. */
class AddressBookTest {
  private static final Committee MEMBERS = Actors.committee(4, 0);
  private static final GenesisPair PAIR = Pairs.testnet(MEMBERS, 1000);
  private static final KeyPair NODE = key(1);
  private static final long OPERATIONS = KnownEndpoint.OPERATIONS.toMillis();

  private static final ServedPairs SERVED = served();

  private final AddressBook book =
      new AddressBook(settings(Optional.empty()), Pairs.observer(Path.of("home"), PAIR), SERVED);

  /** Returns a registry with testnet's chains and the devnet chains that preceded them. */
  private static ServedPairs served() {
    ServedPairs served = new ServedPairs(NetworkId.TESTNET, Optional.empty());
    GenesisPairId here = PAIR.id();
    for (NetworkId network : List.of(NetworkId.DEVNET, NetworkId.TESTNET)) {
      served.registerPair(
          new Peers.Serve(
              new GenesisPairId(network, 0, here.alpha(), here.delta()),
              Scope.FULL,
              true,
              MEMBERS,
              List.of()));
    }
    return served;
  }

  private static PeerSettings settings(Optional<ListenAddress> advertised) {
    return Records.with(NoPeers.settings(NODE), "advertised", advertised);
  }

  @Test
  void aValidatorPaysForTheHandshakesOfAHostThatOnlyItNames() {
    AddressRange host = AddressRange.ofLiteral("10.0.0.1").orElseThrow();
    book.storeNewEndpoints(List.of(endpoint(Actors.pair(1), 1, 1)), "peer", 0);
    assertThat(new KnownHosts(book, 0).handshakeQuotaOwner(host)).isEqualTo(Actors.v(1));
    book.storeNewEndpoints(List.of(endpoint(Actors.pair(2), 2, 1)), "peer", 0);
    assertThat(new KnownHosts(book, 0).handshakeQuotaOwner(host)).isEqualTo(host);
  }

  private static KeyPair key(int number) {
    byte[] seed = new byte[KeyPair.SEED_LENGTH];
    seed[0] = (byte) number;
    seed[1] = (byte) (number >> 8);
    return KeyPair.ofSeed(org.alphadelta.core.Bytes.of(seed));
  }

  static SignedEndpoint endpoint(KeyPair validator, int port, long serial) {
    return endpoint(NetworkId.TESTNET, validator, port, serial);
  }

  private static SignedEndpoint endpoint(
      NetworkId network, KeyPair validator, int port, long serial) {
    return SignedEndpoint.sign(
        new Endpoint(
            network,
            validator.publicKey(),
            key(9_999).publicKey(),
            Optional.of(new ListenAddress("10.0.0.1", port)),
            serial,
            List.of()),
        validator);
  }

  private boolean learns(SignedEndpoint endpoint, String sender, long now) {
    return !book.storeNewEndpoints(List.of(endpoint), sender, now).isEmpty();
  }

  private static List<Integer> ports(List<ListenAddress> addresses) {
    return addresses.stream().map(ListenAddress::port).toList();
  }

  @Test
  void gossipDisplacesNeitherMembersNorOtherSendersEndpoints() {
    for (int i = 0; i < 2 * AddressBook.MAX_OTHERS; i++) {
      learns(endpoint(key(100 + i), 1_000 + i, 1), "byzantine", 0);
    }
    assertThat(book.gossipedAddresses(0)).hasSize(AddressBook.MAX_OTHERS);
    for (int i = 0; i < 10; i++) {
      assertThat(learns(endpoint(key(2_000 + i), 5_000 + i, 1), "honest", 0)).isTrue();
    }
    assertThat(learns(endpoint(Actors.pair(1), 7, 1), "honest", 0)).isTrue();
    assertThat(ports(book.gossipedAddresses(0)))
        .contains(5_000, 5_009)
        .hasSize(AddressBook.MAX_OTHERS);
    assertThat(ports(book.trustedAddresses(0))).containsExactly(7);
    assertThat(
            book.endpointsToShare(NetworkId.TESTNET, 0)
                .getFirst()
                .endpoint()
                .address()
                .orElseThrow()
                .port())
        .isEqualTo(7);
  }

  @Test
  void endpointDatedInTheFutureRanksBelowEveryOther() {
    KeyPair member = Actors.pair(1);
    long now = InstantSource.system().millis();
    SignedEndpoint future = endpoint(member, 1, now + Duration.ofMinutes(11).toMillis());
    assertThat(learns(future, "a", 0)).as("while there is no other").isTrue();
    assertThat(learns(endpoint(member, 2, 1_000), "a", 0)).isTrue();
    assertThat(learns(future, "b", 0)).isFalse();
    assertThat(learns(endpoint(member, 1, Long.MAX_VALUE), "b", 0)).isFalse();
    assertThat(ports(book.trustedAddresses(0))).containsExactly(2);
    assertThat(learns(endpoint(member, 3, now + Duration.ofMinutes(9).toMillis()), "a", 0))
        .isTrue();
  }

  @Test
  void expiredEndpointYieldsToALowerSerialForGood() {
    KeyPair member = Actors.pair(1);
    SignedEndpoint higher = endpoint(member, 1, 5_000);
    SignedEndpoint lower = endpoint(member, 2, 1_000);
    assertThat(learns(higher, "a", 0)).isTrue();
    assertThat(learns(lower, "a", OPERATIONS - 1)).isFalse();
    assertThat(learns(higher, "b", OPERATIONS)).isFalse();
    assertThat(book.trustedAddresses(OPERATIONS)).isEmpty();
    assertThat(learns(lower, "a", OPERATIONS)).isTrue();
    assertThat(learns(higher, "b", OPERATIONS + 1)).isFalse();
    assertThat(ports(book.trustedAddresses(OPERATIONS + 1))).containsExactly(2);
    assertThat(learns(endpoint(member, 3, 2_000), "a", OPERATIONS + 2)).isTrue();
    assertThat(learns(higher, "b", OPERATIONS + 3)).isFalse();
  }

  @Test
  void expiredEndpointIsNotGossipedAndIsDialedOnlyForAMember() {
    learns(endpoint(Actors.pair(1), 1, 1), "a", 0);
    learns(endpoint(key(100), 2, 1), "a", 0);
    assertThat(book.endpointsToShare(NetworkId.TESTNET, OPERATIONS - 1)).hasSize(2);
    assertThat(book.endpointsToShare(NetworkId.TESTNET, OPERATIONS)).isEmpty();
    assertThat(book.gossipedAddresses(OPERATIONS)).isEmpty();
    assertThat(ports(book.dialAddressesFor(Set.copyOf(MEMBERS.keys()), OPERATIONS)))
        .containsExactly(1);
  }

  @Test
  void endpointThatWouldNotBeStoredIsNotNew() {
    SignedEndpoint member = endpoint(Actors.pair(1), 1, 5);
    assertThat(book.selectNewEndpoints(List.of(member), "a", 0)).containsExactly(member);
    learns(member, "a", 0);
    assertThat(book.selectNewEndpoints(List.of(member, endpoint(Actors.pair(1), 1, 4)), "b", 0))
        .isEmpty();
    for (int i = 0; i < AddressBook.MAX_OTHERS; i++) {
      learns(endpoint(key(100 + i), 1_000 + i, 1), "byzantine", 0);
    }
    SignedEndpoint other = endpoint(key(99), 1, 1);
    assertThat(book.selectNewEndpoints(List.of(other), "byzantine", 0)).isEmpty();
    assertThat(book.selectNewEndpoints(List.of(other), "honest", 0)).containsExactly(other);
    SignedEndpoint another = endpoint(Actors.pair(2), 2, 5);
    assertThat(book.selectNewEndpoints(List.of(another), "byzantine", 0))
        .as("a member")
        .containsExactly(another);
    assertThat(book.gossipedAddresses(0)).hasSize(AddressBook.MAX_OTHERS);
  }

  @Test
  void aValidatorSignsItsAddressForANetworkAsSoonAsItHasAChainThere() {
    ServedPairs served = new ServedPairs(NetworkId.DEVNET, Optional.empty());
    OwnEndpoints own =
        new OwnEndpoints(settings(Optional.of(new ListenAddress("10.0.0.1", 1))), served);
    List<Signer> keys = List.of(Actors.pair(1));
    assertThat(sign(own, keys, 0)).hasSize(1);
    assertThat(own.endpointsFor(NetworkId.TESTNET)).isEmpty();
    assertThat(sign(own, keys, 1)).isEmpty();
    served.registerPair(new Peers.Serve(PAIR.id(), Scope.FULL, true, MEMBERS, List.of()));
    assertThat(sign(own, keys, 2)).hasSize(2).allMatch(e -> e.verify(TestChains.VERIFIER));
    assertThat(own.endpointsFor(NetworkId.TESTNET)).hasSize(1);
    assertThat(sign(own, keys, 3)).isEmpty();
    sign(own, List.of(Actors.pair(9)), 4);
    assertThat(own.endpointsFor(NetworkId.TESTNET))
        .as("after a rotation")
        .map(signed -> signed.endpoint().validator())
        .containsExactly(Actors.v(9));
  }

  private static List<SignedEndpoint> sign(OwnEndpoints own, List<Signer> keys, long nowMillis) {
    List<SignedEndpoint> signed =
        own.takeDueSigningTasks(keys, nowMillis).stream().map(Supplier::get).toList();
    if (!signed.isEmpty()) {
      own.onSigned(new KeySigning.Signed<>(signed, Optional.empty()), nowMillis);
    }
    return signed;
  }

  @Test
  void aRemovedKeyLosesItsAddressAlthoughItIsPinnedAndInAnArchivedCommittee() {
    ServedPairs served = served();
    AddressBook own =
        new AddressBook(settings(Optional.empty()), Pairs.observer(Path.of("home"), PAIR), served);
    own.storeNewEndpoints(List.of(endpoint(Actors.pair(1), 1, 1)), "a", 0);
    Committee rest = MEMBERS.without(Set.of(Actors.v(1)));
    GenesisPairId next =
        new GenesisPairId(NetworkId.TESTNET, 1, PAIR.id().alpha(), PAIR.id().delta());
    served.setMembers(next, new Members(rest, rest.keys(), Set.of(Actors.v(1)), Map.of()));
    own.removeOwnAndRetiredEndpoints();
    assertThat(served.isMember(Actors.v(1))).isFalse();
    assertThat(own.knownHosts(0).keySet()).isEmpty();
    assertThat(own.storeNewEndpoints(List.of(endpoint(Actors.pair(1), 1, 2)), "a", 0)).isEmpty();
  }

  @Test
  void addressIsGossipedOnlyOnItsNetworkButDialedForAll() {
    KeyPair member = Actors.pair(1);
    assertThat(learns(endpoint(NetworkId.DEVNET, member, 1, 9), "a", 0)).isTrue();
    assertThat(learns(endpoint(NetworkId.TESTNET, member, 2, 5), "a", 0)).isTrue();
    assertThat(learns(endpoint(NetworkId.MAINNET, member, 3, 5), "a", 0)).isFalse();
    for (NetworkId network : List.of(NetworkId.DEVNET, NetworkId.TESTNET)) {
      assertThat(book.endpointsToShare(network, 0))
          .hasSize(1)
          .allMatch(signed -> signed.endpoint().network() == network);
    }
    assertThat(ports(book.dialAddressesFor(Set.copyOf(MEMBERS.keys()), 0)))
        .containsExactlyInAnyOrder(1, 2);
  }

  private static SignedEndpoint ofMachine(int machine, int port, long serial) {
    return SignedEndpoint.sign(
        Records.with(
            endpoint(Actors.pair(1), port, serial).endpoint(),
            "nodeKey",
            key(100 + machine).publicKey()),
        Actors.pair(1));
  }

  @Test
  void keepsTheThreeNewestMachinesOfAValidatorUntilTheyAreGone() {
    IntStream.of(3, 1, 4, 2).forEach(i -> learns(ofMachine(i, i, i), "a", 0));
    assertThat(learns(ofMachine(1, 1, 1), "b", 0)).isFalse();
    assertThat(ports(book.trustedAddresses(0))).containsExactlyInAnyOrder(2, 3, 4);

    learns(ofMachine(5, 4, 5), "a", 0);
    assertThat(ports(book.trustedAddresses(0)))
        .as("a new node key at an old address")
        .containsExactlyInAnyOrder(2, 3, 4);

    learns(ofMachine(2, 2, OPERATIONS + 4), "a", 0);
    assertThat(ports(book.trustedAddresses(0)))
        .as("one has not renewed")
        .containsExactlyInAnyOrder(2, 4);
  }

  @Test
  void onlyHostsOfMembersAreKnown() {
    learns(endpoint(key(100), 2, 1), "a", 0);
    assertThat(book.knownHosts(0).keySet()).isEmpty();
    learns(endpoint(Actors.pair(1), 1, 1), "a", 0);
    assertThat(book.knownHosts(0).keySet())
        .containsExactly(AddressRange.ofLiteral("10.0.0.1").orElseThrow());
  }

  @Test
  void anAddressThatHasPassedToAnotherValidatorIsDialedAgain() {
    SignedEndpoint moved = endpoint(Actors.pair(1), 1, 1);
    book.recordNodeAt(moved.endpoint().address().orElseThrow(), key(77).publicKey());
    learns(moved, "a", 0);
    assertThat(book.nodeAt(moved.endpoint().address().orElseThrow())).isEmpty();
  }

  @Test
  void remembersAFewUnadvertisedHostsPerMember() throws Exception {
    KnownHosts hosts = new KnownHosts(book, 0);
    PeerConnection member = from(1, 1, PeerClass.MEMBER);
    assertThat(hosts.tryAddHost(from(9, 2, PeerClass.UNTRUSTED), 0)).isFalse();
    assertThat(hosts.tryAddHost(member, 0)).isTrue();
    assertThat(hosts.tryAddHost(member, 0)).as("a second connection").isFalse();
    for (int host = 2; host <= KnownHosts.MAX_PER_VALIDATOR; host++) {
      assertThat(hosts.tryAddHost(from(host, 1, PeerClass.MEMBER), 0)).isTrue();
    }
    assertThat(hosts.tryAddHost(from(8, 1, PeerClass.MEMBER), 0)).as("one too many").isFalse();
    assertThat(hosts.isKnown(member.standing().range().orElseThrow())).isTrue();
    assertThat(hosts.isConfiguredOrAdvertised(member.standing().range().orElseThrow())).isFalse();
    hosts.refresh(KnownHosts.STAY_MILLIS + 1);
    assertThat(hosts.tryAddHost(from(8, 1, PeerClass.MEMBER), 0)).isTrue();
  }

  private static PeerConnection from(int host, int validator, PeerClass peerClass)
      throws UnknownHostException {
    AddressRange range =
        AddressRange.of(InetAddress.getByAddress(new byte[] {10, 0, 0, (byte) host}));
    PeerConnection member =
        FakePeer.ofMember(TestInbox.<Peer.Command>create().getRef(), validator, PAIR);
    return Records.with(
        Records.with(member, "nodeKey", key(host).publicKey()),
        "standing",
        new PeerClassification(peerClass, member.keys(), Optional.of(range)));
  }

  @Test
  void aMemberThatKeepsMovingLeavesOneArchive() {
    KeyPair byzantine = Actors.pair(1);
    for (int i = 1; i <= 5; i++) {
      ListenAddress address = new ListenAddress("10.0.1." + i, 1);
      learns(
          SignedEndpoint.sign(
              Records.with(endpoint(byzantine, 1, i).endpoint(), "address", Optional.of(address)),
              byzantine),
          "a",
          0);
      book.addArchivePortOfHost(address);
    }
    assertThat(book.dialAddressesFor(Set.copyOf(MEMBERS.keys()), 0))
        .hasSize(2)
        .map(book::nodeAddressBehindArchive)
        .containsOnly(new ListenAddress("10.0.1.5", 1));
  }

  @Test
  void ofTheEndpointsThatComeTooFastTheNewestIsPassedOnLaterAndOtherAuthorsDoNotWait()
      throws Exception {
    AddressGossip gossip =
        new AddressGossip(
            book,
            new OwnEndpoints(settings(Optional.empty()), SERVED),
            Pairs.observer(Path.of("home"), PAIR).checks());
    TestInbox<Peer.Command> inbox = TestInbox.create();
    List<PeerConnection> listener = List.of(FakePeer.ofMember(inbox.getRef(), 3, PAIR));
    List<SignedEndpoint> flood =
        IntStream.rangeClosed(1, 20).mapToObj(i -> endpoint(Actors.pair(1), i, i)).toList();
    SignedEndpoint honest = endpoint(Actors.pair(2), 100, 1);
    SignedEndpoint madeUp = endpoint(key(100), 200, 1);
    int host = 0;
    for (SignedEndpoint signed : Iterables.concat(flood, List.of(flood.get(15), madeUp, honest))) {
      gossip.onEndpointsChecked(
          new AddressGossip.Checked(
              new PeerConnection.Received(
                  from(++host, 1, PeerClass.MEMBER),
                  new GenesisMessage.Endpoints(List.of(signed)),
                  1,
                  0),
              new SignatureChecks.Checked<>(List.of(signed), Optional.empty())),
          0);
      gossip.storeAndForwardDue(() -> listener, 0);
    }
    assertThat(passedOn(inbox))
        .hasSize(AddressGossip.BURST + 1)
        .endsWith(honest)
        .doesNotContain(madeUp);
    assertThat(ports(book.trustedAddresses(0))).containsExactlyInAnyOrder(AddressGossip.BURST, 100);
    gossip.storeAndForwardDue(() -> listener, AddressGossip.PACE.toMillis());
    assertThat(passedOn(inbox)).containsExactly(flood.getLast());
  }

  private static List<SignedEndpoint> passedOn(TestInbox<Peer.Command> inbox) {
    return inbox.getAllReceived().stream()
        .map(sent -> (GenesisMessage.Endpoints) ((Peer.Send) sent).frame().message())
        .flatMap(message -> message.endpoints().stream())
        .toList();
  }
}
