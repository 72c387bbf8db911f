package org.alphadelta.node.p2p.mesh;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.p2p.EndpointKey;
import org.alphadelta.node.p2p.KnownEndpoint;
import org.alphadelta.node.p2p.PeerClassification;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.SignedEndpoint;
import org.alphadelta.protocol.wire.TunnelMessage;

/**
 * Stores the newest signed endpoint (address and node key) of each machine of each validator on
 * each network. It also remembers which node key answered at each dialed address.
 *
 * <p>Endpoints of committee members, and of validators that the operator trusts, are always stored.
 * The number of other endpoints is limited, and each peer that gossips them gets an equal part of
 * that limit.
 */
final class AddressBook {
  /**
   * The maximum number of stored endpoints of validators that are neither committee members nor
   * listed as trusted by the operator.
   */
  static final int MAX_OTHERS = 256;

  /**
   * The maximum number of dialed addresses for which this node remembers the node key that
   * answered. A forgotten key is learned again when its address is next dialed.
   */
  static final int MAX_FOUND = 2_000;

  /**
   * The port on which the set-up in {@code deploy/} serves the old chains after a move to mainnet.
   */
  static final int ARCHIVE_PORT = 4131;

  private record Machine(EndpointKey author, PublicKey node) {
    static final Comparator<Machine> ORDER =
        Comparator.comparing(Machine::author).thenComparing(Machine::node);

    static Machine of(SignedEndpoint signed) {
      return new Machine(EndpointKey.of(signed), signed.endpoint().nodeKey());
    }

    PublicKey validator() {
      return author.validator();
    }
  }

  private final PeerSettings settings;
  private final NodeEnvironment environment;
  private final ServedPairs served;
  private final Map<Machine, KnownEndpoint> book;
  private final BoundedMap<ListenAddress, PublicKey> nodeAt = new BoundedMap<>(MAX_FOUND);

  /** The address of each archive, with the address of the node that has left it behind. */
  private final Map<ListenAddress, ListenAddress> archives = new LinkedHashMap<>();

  AddressBook(PeerSettings settings, NodeEnvironment environment, ServedPairs served) {
    this.settings = settings;
    this.environment = environment;
    this.served = served;
    this.book = new TreeMap<>(Machine.ORDER);
    removeOwnAndRetiredEndpoints();
  }

  /** Adds verified endpoints from before a restart, as if they had just arrived. */
  void restore(Iterable<SignedEndpoint> saved, long nowMillis) {
    saved.forEach(
        one ->
            book.putIfAbsent(
                Machine.of(one), KnownEndpoint.first(one, EndpointKey.of(one), nowMillis)));
    removeOwnAndRetiredEndpoints();
  }

  /** Drops the endpoints of this validator's own keys, and of keys that have left the chains. */
  void removeOwnAndRetiredEndpoints() {
    book.keySet().removeIf(entry -> isOwnOrRetired(entry.validator()));
  }

  private boolean isOwnOrRetired(PublicKey validator) {
    return isRetired(validator) || isOwn(validator);
  }

  boolean isOwn(PublicKey validator) {
    return served.isOwn(validator);
  }

  /**
   * Adds an endpoint to others of its validator, and returns those to keep, newest first: one for
   * each of at most {@link ConnectionSlots#MACHINES} machines.
   */
  List<SignedEndpoint> mergeEndpoint(List<SignedEndpoint> known, SignedEndpoint added) {
    long clockMillis = settings.clock().millis();
    List<SignedEndpoint> ranked = new ArrayList<>(known);
    ranked.add(added);
    ranked.sort(
        Comparator.comparing(
            SignedEndpoint::endpoint,
            (one, other) ->
                Boolean.compare(
                    other.outranks(one, clockMillis), one.outranks(other, clockMillis))));
    List<SignedEndpoint> kept = new ArrayList<>();
    for (SignedEndpoint next : ranked) {
      if (kept.size() < ConnectionSlots.MACHINES
          && kept.stream().noneMatch(newer -> supersedes(newer.endpoint(), next.endpoint()))) {
        kept.add(next);
      }
    }
    return kept;
  }

  /** A machine is gone if another has its address, or if it has missed several renewals. */
  private static boolean supersedes(Endpoint newer, Endpoint older) {
    return newer.nodeKey().equals(older.nodeKey())
        || (newer.address().isPresent() && newer.address().equals(older.address()))
        || Math.abs(newer.serial() - older.serial()) > KnownEndpoint.OPERATIONS.toMillis();
  }

  private List<SignedEndpoint> mergeWithStored(SignedEndpoint added, long nowMillis) {
    return mergeEndpoint(
        endpoints(added.endpoint().validator()::equals, nowMillis).stream()
            .filter(signed -> signed.endpoint().network() == added.endpoint().network())
            .toList(),
        added);
  }

  boolean isRetired(PublicKey validator) {
    return served.isRetired(validator);
  }

  /**
   * Returns the gossiped endpoints that are worth verifying, because they would be stored if their
   * signatures are valid.
   */
  List<SignedEndpoint> selectNewEndpoints(
      List<SignedEndpoint> gossiped, Object sender, long nowMillis) {
    return gossiped.stream()
        .filter(endpoint -> decideWhetherToStore(endpoint, sender, nowMillis))
        .toList();
  }

  private boolean decideWhetherToStore(SignedEndpoint gossiped, Object sender, long nowMillis) {
    PublicKey validator = gossiped.endpoint().validator();
    Optional<KnownEndpoint> known = Optional.ofNullable(book.get(Machine.of(gossiped)));
    boolean foreign =
        !served.networks().contains(gossiped.endpoint().network()) || isOwnOrRetired(validator);
    return !foreign
        && known
            .filter(k -> !k.canBeReplacedBy(gossiped, nowMillis, settings.clock().millis()))
            .isEmpty()
        && (known.isPresent()
            || isMemberOrPinnedGovernor(validator)
            || dropExpiredAndCheckRoom(sender, nowMillis))
        && mergeWithStored(gossiped, nowMillis).contains(gossiped);
  }

  /**
   * Stores the gossiped endpoints that are new to the address book, and returns them. The caller
   * must already have verified their signatures.
   */
  List<SignedEndpoint> storeNewEndpoints(
      List<SignedEndpoint> valid, Object sender, long nowMillis) {
    List<SignedEndpoint> learned = new ArrayList<>();
    for (SignedEndpoint gossiped : valid) {
      if (decideWhetherToStore(gossiped, sender, nowMillis)) {
        Machine entry = Machine.of(gossiped);
        if (!book.containsKey(entry) && !isMemberOrPinnedGovernor(entry.validator())) {
          evictionCandidate(sender).ifPresent(book::remove);
        }
        book.merge(
            entry,
            KnownEndpoint.first(gossiped, sender, nowMillis),
            (known, first) -> known.withReplacement(gossiped, sender, nowMillis));
        List<SignedEndpoint> kept = mergeWithStored(gossiped, nowMillis);
        book.entrySet()
            .removeIf(
                e ->
                    e.getKey().author().equals(entry.author())
                        && !kept.contains(e.getValue().signed()));
        learned.add(gossiped);
        forgetOutdatedNodeKeys(gossiped.endpoint());
      }
    }
    return learned;
  }

  /**
   * Forgets the node that answered at an address which a validator now advertises for another node.
   * Otherwise the address would not be dialed while the earlier node is connected from elsewhere.
   */
  private void forgetOutdatedNodeKeys(Endpoint endpoint) {
    endpoint
        .nodeKeysByAddress()
        .forEach(
            (address, node) -> {
              if (isMemberOrPinnedGovernor(endpoint.validator())
                  && !settings.peers().containsKey(address)
                  && !nodeAt.get(address).equals(Optional.of(node))) {
                nodeAt.remove(address);
              }
            });
  }

  boolean isMemberOrPinnedGovernor(PublicKey validator) {
    return environment.pins().governors().contains(validator) || served.isMember(validator);
  }

  private boolean dropExpiredAndCheckRoom(Object sender, long nowMillis) {
    book.entrySet()
        .removeIf(
            e ->
                !isMemberOrPinnedGovernor(e.getKey().validator())
                    && !e.getValue().isUnexpired(nowMillis));
    return untrustedEntries().size() < MAX_OTHERS || evictionCandidate(sender).isPresent();
  }

  private List<Map.Entry<Machine, KnownEndpoint>> untrustedEntries() {
    return book.entrySet().stream()
        .filter(e -> !isMemberOrPinnedGovernor(e.getKey().validator()))
        .toList();
  }

  /**
   * Chooses an endpoint to evict from the full address book, to make space for an endpoint from
   * {@code sender}. Finds the peer that supplied the most stored endpoints and returns its oldest
   * endpoint. Returns empty unless that peer supplied at least two more endpoints than {@code
   * sender}.
   */
  private Optional<Machine> evictionCandidate(Object sender) {
    List<Map.Entry<Machine, KnownEndpoint>> others = untrustedEntries();
    if (others.size() < MAX_OTHERS) {
      return Optional.empty();
    }
    Map<Object, Integer> gossiped = new HashMap<>();
    others.forEach(e -> gossiped.merge(e.getValue().sender(), 1, Integer::sum));
    return others.stream()
        .max(
            Comparator.comparing(
                    (Map.Entry<Machine, KnownEndpoint> e) ->
                        gossiped.getOrDefault(e.getValue().sender(), 0))
                .thenComparing(e -> -e.getValue().sinceMillis()))
        .filter(
            e ->
                gossiped.getOrDefault(e.getValue().sender(), 0)
                    > gossiped.getOrDefault(sender, 0) + 1)
        .map(Map.Entry::getKey);
  }

  /**
   * Records that the node at this address has been upgraded to another network, such as mainnet.
   * Its host may still serve the old chains on {@link #ARCHIVE_PORT}, so that port is dialed too.
   * Archives of addresses that are no longer advertised are forgotten.
   */
  void addArchivePortOfHost(ListenAddress node) {
    archives.values().retainAll(addresses());
    ListenAddress archive = new ListenAddress(node.host(), ARCHIVE_PORT);
    if (settings.peers().containsKey(node)) {
      archives.put(archive, node);
    } else if (archives.size() < MAX_OTHERS) {
      archives.putIfAbsent(archive, node);
    }
  }

  /** Returns the configured or learned address because of which an address is dialed. */
  ListenAddress nodeAddressBehindArchive(ListenAddress dialed) {
    return settings.peers().containsKey(dialed) ? dialed : archives.getOrDefault(dialed, dialed);
  }

  private Set<ListenAddress> addresses() {
    return Set.copyOf(
        dialableAddresses(book.values().stream().map(KnownEndpoint::signed).toList()));
  }

  /** Returns the node that has answered last at each address that is still known. */
  Set<PublicKey> reachedNodes() {
    return Stream.concat(addresses().stream(), archives.keySet().stream())
        .flatMap(address -> nodeAt(address).stream())
        .collect(Collectors.toSet());
  }

  /** Returns the members and pinned governors whose endpoints name an address. */
  List<Address> advertisers(ListenAddress address) {
    return book.values().stream()
        .map(known -> known.signed().endpoint())
        .filter(
            one ->
                isMemberOrPinnedGovernor(one.validator())
                    && one.nodeKeysByAddress().containsKey(address))
        .map(one -> new Address(one.network(), one.validator()))
        .distinct()
        .toList();
  }

  /**
   * Returns the addresses to dial for the chains that these members validate. These are the
   * configured peers, the members, and the {@link #ARCHIVE_PORT} of hosts that have been upgraded
   * to another network but may still serve their old chains.
   */
  List<ListenAddress> dialAddressesFor(Set<PublicKey> members, long nowMillis) {
    return Stream.concat(
            dialableAddresses(lastKnownEndpoints(members, nowMillis)).stream(),
            archives.keySet().stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the addresses of configured peers and of the validators that the operator trusts. A
   * node dials these addresses while it is searching for the genesis and knows no committee.
   */
  List<ListenAddress> trustedAddresses(long nowMillis) {
    return dialableAddresses(environment.pins().governors()::contains, nowMillis);
  }

  /**
   * Returns the addresses learned through gossip, except those that {@link #trustedAddresses}
   * returns. Addresses that this node has reached before come first.
   */
  List<ListenAddress> gossipedAddresses(long nowMillis) {
    Set<ListenAddress> trusted = Set.copyOf(trustedAddresses(nowMillis));
    return dialableAddresses(validator -> true, nowMillis).stream()
        .filter(address -> !trusted.contains(address))
        .sorted(Comparator.comparing(address -> nodeAt(address).isEmpty()))
        .toList();
  }

  /** Returns the current endpoints of these validators. */
  List<SignedEndpoint> endpoints(Predicate<PublicKey> wanted, long nowMillis) {
    return book.entrySet().stream()
        .filter(e -> wanted.test(e.getKey().validator()) && e.getValue().isUnexpired(nowMillis))
        .map(e -> e.getValue().signed())
        .toList();
  }

  /**
   * Returns the current endpoints of these members, and the expired ones of members that have no
   * other. After a long outage, the last known address is the only way to find a member again.
   */
  private List<SignedEndpoint> lastKnownEndpoints(Set<PublicKey> members, long nowMillis) {
    List<SignedEndpoint> known = new ArrayList<>(endpoints(members::contains, nowMillis));
    Set<PublicKey> silent = new HashSet<>(members);
    known.forEach(signed -> silent.remove(signed.endpoint().validator()));
    book.values().stream()
        .map(KnownEndpoint::signed)
        .filter(signed -> silent.contains(signed.endpoint().validator()))
        .forEach(known::add);
    return known;
  }

  private List<ListenAddress> dialableAddresses(Predicate<PublicKey> wanted, long nowMillis) {
    return dialableAddresses(endpoints(wanted, nowMillis));
  }

  private List<ListenAddress> dialableAddresses(List<SignedEndpoint> endpoints) {
    Set<ListenAddress> targets = new LinkedHashSet<>(settings.peers().keySet());
    endpoints.stream()
        .flatMap(signed -> signed.endpoint().nodeKeysByAddress().entrySet().stream())
        .filter(node -> !node.getValue().equals(settings.nodeKey()))
        .forEach(node -> targets.add(node.getKey()));
    return List.copyOf(targets);
  }

  /**
   * Returns the validator endpoints to send to a peer of this network. Those of committee members
   * and trusted validators come first. Further machines follow the first machine of every such
   * validator, because the list may be cut off.
   */
  List<SignedEndpoint> endpointsToShare(NetworkId network, long nowMillis) {
    Set<PublicKey> seen = new HashSet<>();
    List<SignedEndpoint> first = new ArrayList<>();
    List<SignedEndpoint> further = new ArrayList<>();
    for (SignedEndpoint signed : endpoints(validator -> true, nowMillis)) {
      if (signed.endpoint().network() == network) {
        (seen.add(signed.endpoint().validator()) ? first : further).add(signed);
      }
    }
    return Stream.concat(first.stream(), further.stream())
        .sorted(
            Comparator.comparing(
                signed -> !isMemberOrPinnedGovernor(signed.endpoint().validator())))
        .toList();
  }

  /**
   * Returns the IP ranges of configured peers, committee members and validators that the operator
   * trusts. Each comes with the validators that name it, and a configured one with itself.
   * Addresses that are DNS names are skipped.
   */
  SetMultimap<AddressRange, Object> knownHosts(long nowMillis) {
    SetMultimap<AddressRange, Object> known = HashMultimap.create();
    for (ListenAddress peer : settings.peers().keySet()) {
      AddressRange.ofLiteral(peer.host()).ifPresent(range -> known.put(range, range));
    }
    for (SignedEndpoint signed : endpoints(this::isMemberOrPinnedGovernor, nowMillis)) {
      signed
          .endpoint()
          .nodeKeysByAddress()
          .forEach(
              (address, node) ->
                  AddressRange.ofLiteral(address.host())
                      .filter(range -> !node.equals(settings.nodeKey()))
                      .ifPresent(range -> known.put(range, signed.endpoint().validator())));
    }
    return known;
  }

  /**
   * Records which node key answered at an address. Call this only for outbound connections, because
   * an inbound peer can claim any listen address.
   */
  void recordNodeAt(ListenAddress address, PublicKey node) {
    nodeAt.put(address, node);
  }

  /**
   * Returns the node key that is configured for an address, or else the key that answered there.
   */
  Optional<PublicKey> nodeAt(ListenAddress address) {
    return settings.peers().getOrDefault(address, Optional.empty()).or(() -> nodeAt.get(address));
  }

  /**
   * Determines whether a peer is now a committee member, a configured peer or an untrusted peer,
   * and stores the result in its connection. {@code proven} are its validator keys, newest first.
   */
  void updateClassification(PeerConnection peer, Stream<PublicKey> proven) {
    List<PublicKey> keys = served.selectTopRankedKeys(proven);
    List<PublicKey> memberKeys = keys.stream().filter(key -> served.isMember(key, peer)).toList();
    PeerClass other = isConfigured(peer.nodeKey()) ? PeerClass.PINNED : PeerClass.UNTRUSTED;
    peer.standing().setConfigured(other == PeerClass.PINNED);
    peer.standing().setQuotaKeyAliases(served.aliases());
    peer.standing()
        .setDepartedKey(
            keys.stream().filter(key -> served.hasLeftInUpgrade(key, peer)).findFirst());
    updateSentryRole(peer);
    peer.standing()
        .set(
            new PeerClassification.Rank(
                memberKeys.isEmpty() ? other : PeerClass.MEMBER, keys, memberKeys));
  }

  /**
   * Returns whether the node with this key is one of the peers in this node's configuration. It is
   * if the operator listed the key, or listed only an address and this key answered there.
   */
  private boolean isConfigured(PublicKey node) {
    return settings.sentries().privatePeers().contains(node)
        || settings.peers().keySet().stream()
            .anyMatch(peer -> nodeAt(peer).equals(Optional.of(node)));
  }

  /**
   * Stores in a connection what the configuration and the members' endpoints say about sentries.
   */
  void updateSentryRole(PeerConnection peer) {
    List<Endpoint> naming =
        book.values().stream()
            .map(known -> known.signed().endpoint())
            .filter(
                endpoint ->
                    endpoint.sentries().stream()
                        .anyMatch(sentry -> sentry.nodeKey().equals(peer.nodeKey())))
            .filter(endpoint -> served.isMember(endpoint.validator(), peer))
            .toList();
    peer.standing()
        .set(
            new PeerClassification.SentryRole(
                settings.sentries().sentries().contains(peer.nodeKey()),
                settings.sentries().privatePeers().contains(peer.nodeKey()),
                naming.stream().map(Endpoint::validator).distinct().toList(),
                naming.stream()
                    .map(one -> TunnelMessage.machineName(one.validator(), one.nodeKey()))
                    .toList()));
  }
}
