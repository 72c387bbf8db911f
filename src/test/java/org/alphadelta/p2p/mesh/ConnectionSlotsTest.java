package org.alphadelta.p2p.mesh;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.p2p.Peer;
import org.alphadelta.p2p.PeerClassification;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.p2p.budget.AddressRange;
import org.alphadelta.p2p.socket.Silence;
import org.alphadelta.runtime.Pairs;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.Wanted;
import org.junit.jupiter.api.Test;

/**
 * Uses a node with 16 slots, two of them for joiners. Its key sorts between two other nodes' keys.
 */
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

  /** Allocates slots in this order, applies the evictions, and returns the remaining slots. */
  private static List<ConnectionSlots.Slot> arrive(List<ConnectionSlots.Slot> newcomers) {
    List<ConnectionSlots.Slot> present = new ArrayList<>();
    for (ConnectionSlots.Slot newcomer : newcomers) {
      ConnectionSlots.Allocation allocation = SLOTS.allocate(newcomer, present);
      present.removeIf(
          s -> allocation.evictions().stream().anyMatch(e -> e.connection() == s.connection()));
      if (allocation.stays()) {
        present.add(newcomer);
      }
      long trusted =
          present.stream().filter(s -> s.connection().peerClass() != PeerClass.UNTRUSTED).count();
      assertThat(present).hasSizeLessThanOrEqualTo((int) Math.max(SLOTS.limit(), trusted + 4));
    }
    return present;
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
    assertThat(arrive(all)).containsAll(wanted).hasSize(wanted.size() + 2);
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
  void joinersHaveSlotsThatNobodyElseGets() {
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
  void outboundConnectionsMayUseTheLastSlots() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    ConnectionSlots.Slot dialed = to(GREATER, false);
    all.add(dialed);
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
  void evictsIdleUntrustedPeersAfterTheGracePeriod() {
    List<ConnectionSlots.Slot> idle = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    idle.addAll(outsiders(40, Scope.BOOTSTRAP, 0));
    for (Scope scope : List.of(Scope.FULL, Scope.BOOTSTRAP)) {
      List<ConnectionSlots.Slot> soon = new ArrayList<>(idle);
      soon.add(outsider(scope, 80, 1));
      assertThat(arrive(soon)).doesNotContain(soon.getLast());
      List<ConnectionSlots.Slot> late = new ArrayList<>(idle);
      late.add(outsider(scope, 80, LATER));
      assertThat(arrive(late)).contains(late.getLast());
    }
  }

  @Test
  void evictsIdleJoinersAfterTheGracePeriod() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.BOOTSTRAP, 0));
    all.addAll(outsiders(40, Scope.FULL, LATER));
    List<ConnectionSlots.Slot> present = arrive(all);
    assertThat(present).filteredOn(s -> s.connection().scope() == Scope.FULL).hasSize(14);
    assertThat(present).as("the slots of joiners").hasSize(16);
  }

  @Test
  void oneMemberEvictsNoMorePeersThanItsReservedSlots() {
    List<ConnectionSlots.Slot> all = new ArrayList<>(outsiders(40, Scope.FULL, 0));
    IntStream.range(0, 40).forEach(i -> all.add(member(6, 0)));
    assertThat(arrive(all))
        .filteredOn(s -> s.connection().peerClass() == PeerClass.MEMBER)
        .hasSize(ConnectionSlots.RESERVED_PER_VALIDATOR);
  }

  @Test
  void oneMemberWithManyNodesKeepsNoOtherMemberOut() {
    List<ConnectionSlots.Slot> all = new ArrayList<>();
    IntStream.range(0, 40).forEach(i -> all.add(member(6, 0)));
    ConnectionSlots.Slot honest = member(7, 0);
    all.add(honest);
    all.add(member(6, 0));
    assertThat(arrive(all)).contains(honest).hasSizeLessThanOrEqualTo(SLOTS.limit());
  }

  @Test
  void theMachinesOfOneValidatorKeepTheirReservedSlots() {
    List<ConnectionSlots.Slot> machines =
        IntStream.range(0, ConnectionSlots.RESERVED_PER_VALIDATOR)
            .mapToObj(i -> member(6, 0))
            .toList();
    List<ConnectionSlots.Slot> all = new ArrayList<>(machines);
    IntStream.range(0, 40).forEach(i -> all.add(member(100 + i, 0)));
    assertThat(arrive(all)).containsAll(machines);
  }

  @Test
  void refusedPeerGetsTheReason() {
    List<ConnectionSlots.Slot> present = arrive(outsiders(40, Scope.FULL, 0));
    ConnectionSlots.Slot newcomer = outsider(Scope.FULL, 80, 0);
    assertThat(SLOTS.allocate(newcomer, present))
        .isEqualTo(
            new ConnectionSlots.Allocation(
                false,
                List.of(
                    new ConnectionSlots.Eviction(
                        newcomer.connection(),
                        GoodbyeReason.SLOT_NEEDED,
                        "all connection slots are taken"))));
  }
}
