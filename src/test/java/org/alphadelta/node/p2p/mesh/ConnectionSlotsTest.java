package org.alphadelta.node.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.Peer;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerRoles;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.socket.Silence;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Scope;
import org.alphadelta.protocol.wire.Wanted;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses a node with 16 slots. Its key sorts between two other nodes' keys. */
class ConnectionSlotsTest {
  private static final List<PublicKey> KEYS =
      IntStream.rangeClosed(1, 3)
          .mapToObj(ConnectionSlotsTest::key)
          .sorted(Comparator.naturalOrder())
          .toList();
  private static final PublicKey SMALLER = KEYS.get(0);
  private static final PublicKey GREATER = KEYS.get(2);
  private static final ConnectionSlots SLOTS = new ConnectionSlots(KEYS.get(1), 16);
  private static final long LATER =
      Math.max(ConnectionSlots.STAY_MILLIS, ConnectionSlots.JOINER_STAY_MILLIS) + 1;

  private static final Wanted CHAINS = new Wanted.Pair(Pairs.testnet(4).id());

  private int nodes = 1_000;

  private static PublicKey key(int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8("key " + number)).bytes());
  }

  private static ConnectionSlots.Slot slot(
      PublicKey node,
      PeerClass peerClass,
      Optional<PublicKey> validator,
      Scope scope,
      boolean inbound,
      Optional<AddressRange> range,
      long since) {
    return new ConnectionSlots.Slot(
        new PeerConnection(
            TestInbox.<Peer.Command>create().getRef(),
            node,
            scope == Scope.BOOTSTRAP ? new Wanted.Unknown(NetworkId.TESTNET, 0) : CHAINS,
            scope,
            inbound,
            "peer:1",
            new PeerClassification(peerClass, validator.stream().toList(), Optional.empty())),
        range,
        since);
  }

  private static ConnectionSlots.Slot to(PublicKey node, boolean inbound) {
    return slot(
        node, PeerClass.UNTRUSTED, Optional.empty(), Scope.FULL, inbound, Optional.empty(), 0);
  }

  private ConnectionSlots.Slot outsider(Scope scope, int address, long since) {
    return outsider(scope, Bytes.of((byte) address, (byte) 0, (byte) 0, (byte) 1), since);
  }

  private ConnectionSlots.Slot outsider(Scope scope, Bytes address, long since) {
    return slot(
        key(nodes++),
        PeerClass.UNTRUSTED,
        Optional.empty(),
        scope,
        true,
        Optional.of(new AddressRange(address)),
        since);
  }

  private ConnectionSlots.Slot member(int validator, long since) {
    return slot(
        key(nodes++),
        PeerClass.MEMBER,
        Optional.of(key(validator)),
        Scope.FULL,
        true,
        Optional.empty(),
        since);
  }

  /** Lets connections arrive in this order, and returns those that remain. */
  private static List<ConnectionSlots.Slot> arrive(List<ConnectionSlots.Slot> newcomers) {
    List<ConnectionSlots.Slot> present = new ArrayList<>();
    for (ConnectionSlots.Slot newcomer : newcomers) {
      Optional<PeerConnection> duplicate =
          SLOTS
              .findDuplicateToEvict(
                  newcomer.connection(),
                  present.stream().map(ConnectionSlots.Slot::connection).toList())
              .map(ConnectionSlots.Eviction::connection);
      present.add(newcomer);
      present.removeIf(slot -> duplicate.equals(Optional.of(slot.connection())));
      present = staying(present, newcomer.sinceMillis());
    }
    return present;
  }

  private static List<ConnectionSlots.Slot> staying(List<ConnectionSlots.Slot> open, long now) {
    List<ConnectionSlots.Slot> staying = new ArrayList<>(open);
    SLOTS
        .allocate(open, host -> false, now)
        .evictions()
        .forEach(eviction -> staying.removeIf(slot -> slot.connection() == eviction.connection()));
    return staying;
  }

  private ConnectionSlots.Slot sentry(long since, int... validators) {
    ConnectionSlots.Slot slot = outsider(Scope.FULL, 200, since);
    List<PublicKey> keys = IntStream.of(validators).mapToObj(ConnectionSlotsTest::key).toList();
    PeerRoles.name(slot.connection(), keys, keys);
    return slot;
  }

  private List<ConnectionSlots.Slot> outsiders(int count, Scope scope, long since) {
    return IntStream.range(0, count).mapToObj(i -> outsider(scope, i, since)).toList();
  }

  @Test
  void ofTwoConnectionsToOneNodeTheOneThatTheSmallerKeyDialedIsKept() {
    for (boolean dialedFirst : new boolean[] {true, false}) {
      ConnectionSlots.Slot toGreater = to(GREATER, false);
      ConnectionSlots.Slot fromGreater = to(GREATER, true);
      ConnectionSlots.Slot toSmaller = to(SMALLER, false);
      ConnectionSlots.Slot fromSmaller = to(SMALLER, true);
      assertThat(
              arrive(
                  dialedFirst
                      ? List.of(toGreater, fromGreater, toSmaller, fromSmaller)
                      : List.of(fromGreater, toGreater, fromSmaller, toSmaller)))
          .containsExactlyInAnyOrder(toGreater, fromSmaller);
    }
  }

  @Test
  void twoNodesThatSearchForAGenesisEachKeepTheConnectionThatTheyDialed() {
    List<ConnectionSlots.Slot> searches =
        Stream.of(true, false, true)
            .map(
                inbound ->
                    slot(
                        GREATER,
                        PeerClass.UNTRUSTED,
                        Optional.empty(),
                        Scope.BOOTSTRAP,
                        inbound,
                        Optional.empty(),
                        0))
            .toList();
    assertThat(arrive(searches)).isEqualTo(searches.subList(0, 2));
  }

  @Test
  void aNewConnectionReplacesASilentOneWhoeverDialedThem() {
    for (PublicKey node : List.of(SMALLER, GREATER)) {
      for (int directions = 0; directions < 4; directions++) {
        ConnectionSlots.Slot dead = to(node, directions < 2);
        ConnectionSlots.Slot fresh = to(node, directions % 2 == 0);
        for (int i = 0; i < Silence.SUSPECT_TICKS; i++) {
          dead.connection().standing().silence().tick();
        }
        assertThat(arrive(List.of(dead, fresh))).containsExactly(fresh);
      }
    }
  }

  @Test
  void aSecondMachineWithTheSameNodeKeyDoesNotEvictAWorkingConnection() {
    for (PublicKey node : List.of(SMALLER, GREATER)) {
      ConnectionSlots.Slot working = to(node, true);
      assertThat(arrive(List.of(working, to(node, true)))).containsExactly(working);
    }
  }

  @Test
  void aCommitteeLargerThanTheLimitConnectsAndLeavesRoomForOthers() {
    List<ConnectionSlots.Slot> wanted = new ArrayList<>();
    IntStream.range(0, 100).forEach(i -> wanted.add(member(100 + i, 0)));
    wanted.add(
        slot(GREATER, PeerClass.PINNED, Optional.empty(), Scope.FULL, true, Optional.empty(), 0));
    wanted.addAll(outsiders(2, Scope.FULL, 0));
    wanted.addAll(outsiders(2, Scope.BOOTSTRAP, 0));
    List<ConnectionSlots.Slot> all = new ArrayList<>(wanted);
    all.addAll(outsiders(40, Scope.FULL, 0));
    IntStream.range(0, 40).forEach(i -> all.add(member(100, 0)));
    assertThat(arrive(all))
        .containsAll(wanted.subList(0, 102))
        .hasSize(wanted.size() + ConnectionSlots.SHARE - 1);
  }

  @Test
  void oneAddressGetsAQuarterAndTheOthersTheRest() {
    List<ConnectionSlots.Slot> all = new ArrayList<>();
    IntStream.range(0, 30).forEach(i -> all.add(outsider(Scope.FULL, 99, 0)));
    all.addAll(outsiders(10, Scope.FULL, 0));
    List<ConnectionSlots.Slot> present = arrive(all);
    assertThat(present).hasSize(14);
    assertThat(present).filteredOn(s -> s.range().equals(all.get(0).range())).hasSize(4);
  }

  /** A validator can advertise any address, also the one that stands for tunnels. */
  @Test
  void aKnownHostHasNoLimitButTunnelsAlwaysHaveOne() {
    List<ConnectionSlots.Slot> open =
        IntStream.range(0, 5).mapToObj(i -> outsider(Scope.FULL, 0, 0)).toList();
    assertThat(SLOTS.allocate(open, host -> true, 0).evictions()).isEmpty();

    PeerConnection relay = member(6, 0).connection();
    open.forEach(slot -> PeerRoles.setRelay(slot.connection(), relay));

    assertThat(SLOTS.allocate(open, host -> true, 0).evictions())
        .map(ConnectionSlots.Eviction::cause)
        .containsExactly(ConnectionSlots.Cause.RANGE_FULL);
  }

  @Test
  void manyAddressesOfOneNetworkGetHalfAndTheOthersTheRest() {
    List<ConnectionSlots.Slot> all = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      Scope scope = i % 2 == 0 ? Scope.BOOTSTRAP : Scope.FULL;
      all.add(outsider(scope, Bytes.of((byte) 99, (byte) 1, (byte) 1, (byte) i), 0));
    }
    ConnectionSlots.Slot other = outsider(Scope.BOOTSTRAP, 7, 0);
    all.add(other);
    assertThat(arrive(all)).hasSize(9).contains(other);
  }

  @Test
  void neitherObserversNorMembersCrowdOutJoiners() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    IntStream.range(0, 40).forEach(i -> all.add(member(100 + i, 0)));
    ConnectionSlots.Slot joiner = outsider(Scope.BOOTSTRAP, 70, 0);
    ConnectionSlots.Slot other = outsider(Scope.BOOTSTRAP, 71, 0);
    all.add(joiner);
    all.add(other);
    IntStream.range(0, 40).forEach(i -> all.add(member(200 + i, 0)));
    assertThat(arrive(all)).contains(joiner, other);
  }

  @Test
  void inboundPeersDoNotCrowdOutAnOutboundConnection() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    ConnectionSlots.Slot dialed = to(GREATER, false);
    all.add(dialed);
    all.addAll(outsiders(40, Scope.FULL, LATER));
    assertThat(arrive(all)).contains(dialed);
  }

  @Test
  void memberOrPinnedPeerEvictsAnUntrustedPeer() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    all.addAll(outsiders(40, Scope.BOOTSTRAP, 0));
    ConnectionSlots.Slot member = member(100, 0);
    ConnectionSlots.Slot pinned =
        slot(GREATER, PeerClass.PINNED, Optional.empty(), Scope.FULL, true, Optional.empty(), 0);
    all.add(member);
    all.add(pinned);
    all.addAll(outsiders(40, Scope.FULL, LATER));
    assertThat(arrive(all)).contains(member, pinned);
  }

  @Test
  void idleUntrustedPeersGiveWayOnceTheyHaveHadTheirTimeButTheOlderHalfStays() {
    for (Scope scope : List.of(Scope.FULL, Scope.BOOTSTRAP)) {
      List<ConnectionSlots.Slot> idle = outsiders(16, scope, 0);
      List<ConnectionSlots.Slot> all = new ArrayList<>(idle);
      all.add(outsider(scope, 80, 1));
      assertThat(arrive(all)).isEqualTo(idle);
      ConnectionSlots.Slot late = outsider(scope, 80, LATER);
      all.add(late);
      IntStream.range(100, 140).forEach(i -> all.add(outsider(scope, i, LATER)));
      assertThat(arrive(all)).contains(late).containsAll(idle.subList(0, 8));
    }
  }

  @Test
  void aCrowdThatKeepsReconnectingNeitherEvictsAnObserverNorKeepsANewcomerOut() {
    List<ConnectionSlots.Slot> all = new ArrayList<>();
    IntStream.range(0, 15).forEach(i -> all.add(outsider(Scope.FULL, i % 4, 0)));
    ConnectionSlots.Slot observer = outsider(Scope.FULL, 80, 0);
    all.add(observer);
    IntStream.range(0, 40).forEach(i -> all.add(outsider(Scope.FULL, i % 4, LATER)));
    ConnectionSlots.Slot newcomer = outsider(Scope.FULL, 81, LATER);
    all.add(newcomer);
    assertThat(arrive(all)).contains(observer, newcomer);
  }

  /** The validators leave 16 of 64 slots, of which two addresses can hold all. */
  @Test
  void twoAddressesDoNotPushOutAnObserverWhenValidatorsHaveMostSlots() {
    ConnectionSlots slots = new ConnectionSlots(KEYS.get(1), 64);
    List<ConnectionSlots.Slot> open = new ArrayList<>();
    IntStream.range(0, 48).forEach(i -> open.add(member(100 + i, 0)));
    IntStream.range(0, 15).forEach(i -> open.add(outsider(Scope.FULL, i % 2, 0)));
    ConnectionSlots.Slot observer = outsider(Scope.FULL, 80, 0);
    open.add(observer);

    for (int i = 0; i < 40; i++) {
      int address =
          open.stream().filter(slot -> slot.range().equals(open.get(48).range())).count() < 8
              ? 0
              : 1;
      open.add(outsider(Scope.FULL, address, LATER));
      List<ConnectionSlots.Eviction> evictions =
          slots.allocate(open, host -> false, LATER).evictions();
      assertThat(evictions)
          .map(ConnectionSlots.Eviction::cause)
          .containsExactly(ConnectionSlots.Cause.NODE_FULL);
      open.removeIf(slot -> slot.connection().equals(evictions.getFirst().connection()));
    }

    assertThat(open.contains(observer)).as("the observer stays").isTrue();
  }

  @Test
  void theMachinesAndAllSentriesOfAValidatorKeepTheirSlots() {
    List<ConnectionSlots.Slot> own = new ArrayList<>();
    IntStream.range(0, Endpoint.MAX_SENTRIES).forEach(i -> own.add(sentry(0, 6)));
    IntStream.range(0, ConnectionSlots.MACHINES).forEach(i -> own.add(member(6, 0)));
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    IntStream.range(0, 40).forEach(i -> all.add(member(100 + i % 5, 0)));
    all.addAll(own);
    all.addAll(outsiders(40, Scope.FULL, LATER));
    assertThat(arrive(all)).containsAll(own);
  }

  @Test
  void aValidatorCannotTakeASentryFromAnotherThatSharesIt() {
    ConnectionSlots.Slot shared = sentry(0, 6, 7);
    List<ConnectionSlots.Slot> all = new ArrayList<>(List.of(shared));
    IntStream.range(0, 40).forEach(i -> all.add(member(6, 0)));
    assertThat(arrive(all)).contains(shared).hasSize(1 + ConnectionSlots.SHARE);
  }

  @Test
  void sentriesDoNotKeepTheirValidatorOut() {
    List<ConnectionSlots.Slot> all = new ArrayList<>();
    IntStream.range(0, 40).forEach(i -> all.add(sentry(0, 6)));
    all.add(member(6, 0));
    assertThat(arrive(all)).contains(all.getLast()).hasSize(ConnectionSlots.SHARE);
  }

  @Test
  void aNamedNodeThatDoesNotAgreeInTimeIsAnUntrustedPeer() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(17, Scope.FULL, 0));
    PeerRoles.name(all.getLast().connection(), List.of(key(6)), List.of());
    assertThat(staying(all, ConnectionSlots.AGREEMENT_MILLIS - 1)).isEqualTo(all);
    assertThat(SLOTS.allocate(all, host -> false, ConnectionSlots.AGREEMENT_MILLIS).evictions())
        .containsExactly(
            new ConnectionSlots.Eviction(
                all.getLast().connection(), ConnectionSlots.Cause.NODE_FULL));
  }

  /**
   * Validators 6 and 7 lie. Their connections come and go, prove and lose keys, are named and
   * dropped, and agree and withdraw. They also name the honest observer and the honest sentry.
   */
  @Test
  @Tag("campaign")
  void everyOwnerHasItsShareAndNoMoreUnderRandomChangesOfOwnership() {
    Set<ConnectionSlots.Cause> causes = EnumSet.noneOf(ConnectionSlots.Cause.class);
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      ConnectionSlots.Slot observer = outsider(Scope.FULL, 80, 0);
      ConnectionSlots.Slot sentry = sentry(0, 8);
      List<ConnectionSlots.Slot> honest = List.of(observer, sentry, member(8, 0));
      List<ConnectionSlots.Slot> open = new ArrayList<>(honest);
      long now = 0;
      for (int step = 0; step < 150; step++) {
        now += random.nextInt(2_000);
        PeerRoles.name(observer.connection(), someByzantine(random), List.of());
        PeerRoles.name(
            sentry.connection(),
            Stream.concat(someByzantine(random).stream(), Stream.of(key(8))).toList(),
            List.of(key(8)));
        for (ConnectionSlots.Slot slot : open.subList(honest.size(), open.size())) {
          if (random.nextInt(4) == 0) {
            changeOwner(slot.connection(), random);
          }
        }
        for (int i = random.nextInt(5); i > 0; i--) {
          open.add(
              outsider(
                  random.nextBoolean() ? Scope.FULL : Scope.BOOTSTRAP,
                  random.nextInt(1 + seed),
                  now));
        }
        for (int i = random.nextInt(20) == 0 ? ConnectionSlots.SHARE : 0; i > 0; i--) {
          open.add(member(6, now));
        }
        SLOTS
            .allocate(open, host -> false, now)
            .evictions()
            .forEach(one -> causes.add(one.cause()));
        open = staying(open, now);

        String where = "seed " + seed + ", step " + step;
        assertThat(open).as(where).containsAll(honest);
        assertThat(staying(open, now)).as(where).isEqualTo(open);
        assertWithinShares(open, now, where);
      }
    }
    assertThat(causes)
        .contains(
            ConnectionSlots.Cause.SHARE_USED,
            ConnectionSlots.Cause.RANGE_FULL,
            ConnectionSlots.Cause.NODE_FULL);
  }

  private static List<PublicKey> someByzantine(Random random) {
    return List.of(List.<PublicKey>of(), List.of(key(6)), List.of(key(6)), List.of(key(7)))
        .get(random.nextInt(4));
  }

  private static void changeOwner(PeerConnection peer, Random random) {
    List<PublicKey> proven = random.nextBoolean() ? someByzantine(random) : List.of();
    peer.standing()
        .set(
            new PeerClassification.Rank(
                proven.isEmpty() ? PeerClass.UNTRUSTED : PeerClass.MEMBER, proven, proven));
    PeerRoles.name(peer, someByzantine(random), someByzantine(random));
  }

  private static void assertWithinShares(List<ConnectionSlots.Slot> open, long now, String where) {
    Multiset<Object> shares = HashMultiset.create();
    int untrusted = 0;
    for (ConnectionSlots.Slot slot : open) {
      PeerConnection peer = slot.connection();
      if (peer.quotaKey().isPresent()) {
        shares.add(List.of(peer.quotaKey(), peer.pair()));
      } else if (peer.standing().sentryRole().namedBy().isEmpty()
          || now - slot.sinceMillis() >= ConnectionSlots.AGREEMENT_MILLIS) {
        untrusted++;
      }
    }
    assertThat(shares.entrySet())
        .as(where)
        .allMatch(share -> share.getCount() <= ConnectionSlots.SHARE);
    assertThat(untrusted).as(where).isLessThanOrEqualTo(Math.max(16 - shares.size(), 4));
  }
}
