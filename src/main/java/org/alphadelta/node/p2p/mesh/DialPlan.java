package org.alphadelta.node.p2p.mesh;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.p2p.Dialing;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.tunnel.TunnelPlan;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.Wanted;

/**
 * Decides which addresses to dial. A node dials its configured peers and the committee members of
 * the chains that it runs. While a node is searching for a genesis, it also dials the validators
 * that the operator trusts and a few addresses learned through gossip. So does a node that knows
 * only members that have left. A node behind sentries dials only its configured peers.
 */
final class DialPlan {
  /**
   * The maximum number of addresses learned through gossip that a node dials or stays connected to
   * while it searches for a genesis. The limit is low because all these peers may belong to one
   * attacker, and verifying their responses takes CPU time.
   */
  static final int MAX_GOSSIPED = 8;

  /**
   * The maximum number of dials started at once. Hundreds of simultaneous handshakes would delay
   * the honest peers among them.
   */
  private static final int MAX_AT_ONCE = 16;

  /**
   * A new node that has no genesis yet asks peers for it, including peers whose addresses it
   * learned through gossip. This is how long it stays connected to such a peer before it may
   * disconnect and try another gossiped address.
   */
  static final long GOSSIPED_STAY_MILLIS = 5_000;

  private final PeerSettings settings;
  private final Wanted.Unknown pinned;
  private final ServedPairs served;
  private final AddressBook book;
  private final Dialing dialing;

  DialPlan(
      PeerSettings settings,
      NodeEnvironment environment,
      ServedPairs served,
      AddressBook book,
      Dialing dialing) {
    this.settings = settings;
    this.pinned = new Wanted.Unknown(environment.pins().network(), environment.pins().generation());
    this.served = served;
    this.book = book;
    this.dialing = dialing;
  }

  /**
   * Returns the dial attempts to start now. Addresses that have been dialed least often come first.
   */
  List<Dialing.Attempt> selectNextAttempts(
      Collection<ConnectionSlots.Slot> connected, long nowMillis) {
    return allDueAttempts(connected, nowMillis).stream()
        .sorted(Comparator.comparingInt(dialing::countTries))
        .limit(MAX_AT_ONCE)
        .toList();
  }

  /**
   * Returns the dial, if it is due, that an own sentry will accept after it has refused this node's
   * chains. The sentry cannot dial this node, which may be its only source for a certificate, an
   * attestation or the genesis. This node in turn has no other way to the network.
   *
   * @param held the chains that the sentry runs, if any
   */
  List<Dialing.Attempt> sentryFallbackAttempts(
      ListenAddress sentry,
      Optional<GenesisPairId> held,
      Collection<ConnectionSlots.Slot> connected,
      long nowMillis) {
    if (held.filter(served::serves).isPresent()) {
      return dueAttemptsFor(List.of(sentry), new Wanted.Pair(held.get()), connected, nowMillis);
    }
    // The sentry may know only the network of its pin file, so the networks take turns.
    List<Dialing.Attempt> attempts =
        Stream.concat(
                Stream.of(wantedForGenesisSearch()),
                served.networks().stream()
                    .filter(network -> network != wantedForGenesisSearch().network())
                    .map(network -> new Wanted.Unknown(network, 0)))
            .map(wanted -> new Dialing.Attempt(sentry, wanted))
            .toList();
    if (attempts.stream()
        .anyMatch(one -> dialing.isUnderWay(one) || isDialUnnecessary(one, connected))) {
      return List.of();
    }
    Wanted next = Collections.min(attempts, Comparator.comparingInt(dialing::countTries)).wanted();
    return dueAttemptsFor(List.of(sentry), next, connected, nowMillis);
  }

  /**
   * Returns the members that this node reaches through tunnels if it must, and each machine of
   * those that have several. An observer needs none.
   */
  Set<TunnelPlan.Target> tunnelTargets(boolean isValidator, long nowMillis) {
    Set<TunnelPlan.Target> targets = new HashSet<>();
    if (isValidator || settings.sentries().isBehindSentries()) {
      SetMultimap<PublicKey, PublicKey> machines = HashMultimap.create();
      book.endpoints(served::isMember, nowMillis)
          .forEach(one -> machines.put(one.endpoint().validator(), one.endpoint().nodeKey()));
      served.forEachPairToDial(
          (pair, members) -> {
            for (PublicKey member : Sets.filter(members, key -> !book.isOwn(key))) {
              TunnelPlan.Target any = new TunnelPlan.Target(pair, member);
              targets.add(any);
              if (machines.get(member).size() > 1) {
                machines.get(member).forEach(node -> targets.add(any.onMachine(node)));
              }
            }
          });
    }
    return targets;
  }

  private List<Dialing.Attempt> allDueAttempts(
      Collection<ConnectionSlots.Slot> connected, long nowMillis) {
    List<Dialing.Attempt> due = new ArrayList<>();
    served.forEachPairToDial(
        (pair, members) -> {
          Wanted wanted = new Wanted.Pair(pair);
          due.addAll(
              dueAttemptsFor(
                  book.dialAddressesFor(members, nowMillis), wanted, connected, nowMillis));
          if (lacksTrustedPeerAndMemberAddresses(wanted, members, connected, nowMillis)) {
            due.addAll(dueGossipedAttempts(wanted, connected, nowMillis));
          }
        });
    if (served.isSearchingForGenesis()) {
      due.addAll(
          dueAttemptsFor(
              book.trustedAddresses(nowMillis), wantedForGenesisSearch(), connected, nowMillis));
      due.addAll(dueGossipedAttempts(wantedForGenesisSearch(), connected, nowMillis));
    }
    return due;
  }

  /**
   * Returns what a search asks for. A node that has outlived the network of its pin file names its
   * current one, because a peer that joined later refuses the earlier network.
   */
  private Wanted wantedForGenesisSearch() {
    return served
        .currentPair()
        .map(GenesisPairId::network)
        .filter(network -> network.number() < pinned.network().number())
        .map(network -> new Wanted.Unknown(network, 0))
        .orElse(pinned);
  }

  private List<Dialing.Attempt> dueGossipedAttempts(
      Wanted wanted, Collection<ConnectionSlots.Slot> connected, long nowMillis) {
    return dueAttemptsFor(book.gossipedAddresses(nowMillis), wanted, connected, nowMillis).stream()
        .sorted(Comparator.comparingInt(dialing::countTries))
        .limit(Math.max(0, MAX_GOSSIPED - countGossipedInUse(wanted, connected, nowMillis)))
        .toList();
  }

  /**
   * Returns whether this node has neither a trusted peer for these chains nor the address of any
   * other member. That happens to a node that is so far behind that all its members have left.
   */
  private boolean lacksTrustedPeerAndMemberAddresses(
      Wanted wanted,
      Set<PublicKey> members,
      Collection<ConnectionSlots.Slot> connected,
      long nowMillis) {
    return connected.stream()
            .map(ConnectionSlots.Slot::connection)
            .noneMatch(c -> c.wanted().equals(wanted) && c.peerClass() != PeerClass.UNTRUSTED)
        && !members.stream().allMatch(book::isOwn)
        && book.endpoints(members::contains, nowMillis).isEmpty();
  }

  /**
   * Returns the connections to close so that the search for a genesis can try other addresses.
   * These are connections to gossiped addresses that have been open for longer than {@link
   * #GOSSIPED_STAY_MILLIS}.
   */
  List<PeerConnection> genesisSearchConnectionsToClose(
      Collection<ConnectionSlots.Slot> connected, long nowMillis) {
    boolean others =
        served.isSearchingForGenesis()
            && countGossipedInUse(wantedForGenesisSearch(), connected, nowMillis) >= MAX_GOSSIPED
            && dueAttemptsFor(
                    book.gossipedAddresses(nowMillis),
                    wantedForGenesisSearch(),
                    connected,
                    nowMillis)
                .stream()
                .anyMatch(attempt -> dialing.countTries(attempt) == 0);
    if (!others) {
      return List.of();
    }
    Set<PublicKey> gossiped =
        book.gossipedAddresses(nowMillis).stream()
            .flatMap(address -> book.nodeAt(address).stream())
            .collect(Collectors.toSet());
    return connected.stream()
        .filter(slot -> nowMillis - slot.sinceMillis() > GOSSIPED_STAY_MILLIS)
        .map(ConnectionSlots.Slot::connection)
        .filter(
            c ->
                !c.inbound()
                    && c.wanted().equals(wantedForGenesisSearch())
                    && gossiped.contains(c.nodeKey()))
        .toList();
  }

  /**
   * Returns the dialed connections to close because no known address leads to their nodes any more.
   * A few may stay. A member could otherwise fill all slots, by answering with ever new node keys.
   */
  List<PeerConnection> findExcessWithoutKnownAddress(List<PeerConnection> connected) {
    List<PeerConnection> dialed =
        connected.stream()
            .filter(c -> !c.inbound() && !c.isTunnel() && c.quotaKey().isEmpty())
            .toList();
    if (dialed.size() <= MAX_GOSSIPED) {
      return List.of();
    }
    Set<PublicKey> reached = book.reachedNodes();
    return dialed.stream().filter(c -> !reached.contains(c.nodeKey())).skip(MAX_GOSSIPED).toList();
  }

  private long countGossipedInUse(
      Wanted wanted, Collection<ConnectionSlots.Slot> connected, long nowMillis) {
    return book.gossipedAddresses(nowMillis).stream()
        .map(address -> new Dialing.Attempt(address, wanted))
        .filter(a -> dialing.isUnderWay(a) || isDialUnnecessary(a, connected))
        .count();
  }

  private List<Dialing.Attempt> dueAttemptsFor(
      List<ListenAddress> addresses,
      Wanted wanted,
      Collection<ConnectionSlots.Slot> connected,
      long nowMillis) {
    return addresses.stream()
        .filter(
            address ->
                !settings.sentries().isBehindSentries() || settings.peers().containsKey(address))
        .filter(address -> settings.advertised().filter(address::equals).isEmpty())
        .map(address -> new Dialing.Attempt(address, wanted))
        .filter(a -> dialing.isDue(a, nowMillis) && !isDialUnnecessary(a, connected))
        .toList();
  }

  /**
   * Returns whether dialing is unnecessary, because the address belongs to this node itself or to a
   * node that is already connected for the requested chains or genesis. A connection that is
   * probably dead does not count, and neither does one for which this address may be a better path.
   */
  boolean isDialUnnecessary(Dialing.Attempt attempt, Collection<ConnectionSlots.Slot> connected) {
    return book.nodeAt(attempt.address())
        .filter(
            node ->
                node.equals(settings.nodeKey())
                    || connected.stream()
                        .map(ConnectionSlots.Slot::connection)
                        .filter(c -> c.servesSamePurpose(node, attempt.wanted(), false))
                        .anyMatch(
                            c -> !c.isProbablyDead() && !mayBeBetterPath(attempt.address(), c)))
        .isPresent();
  }

  private boolean mayBeBetterPath(ListenAddress address, PeerConnection link) {
    boolean isVouched =
        link.standing().advertisedAddress().equals(Optional.of(address))
            || settings.peers().getOrDefault(address, Optional.empty()).isPresent();
    return link.isTunnel()
        || link.needsFasterPath()
        || (link.isReplaceableByVouchedPath() && isVouched);
  }
}
