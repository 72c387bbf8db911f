package org.alphadelta.actor.peer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.SignedEndpoint;

/**
 * Addresses of validators' nodes, the newest endpoint of each on each network of this node, and
 * which node was found at an address. Members of committees and pinned governors always have room;
 * the others share a limited one, equally by who told them. Connections are not its concern. Time
 * comes in as an argument.
 */
final class AddressBook {
  /** Endpoints of validators that are neither members nor pinned. */
  static final int MAX_OTHERS = 256;

  /** Addresses whose node is remembered; a forgotten one is found again when it is dialed. */
  static final int MAX_FOUND = 2_000;

  /** Where {@code deploy/} has a host serve the chains that its node has left for mainnet. */
  static final int ARCHIVE_PORT = 4131;

  /** An endpoint is told to nodes of its network alone, and dialed for all of them. */
  record Entry(NetworkId network, PublicKey validator) implements Comparable<Entry> {
    private static final Comparator<Entry> ORDER =
        Comparator.comparing(Entry::network).thenComparing(Entry::validator);

    static Entry of(SignedEndpoint signed) {
      return new Entry(signed.endpoint().network(), signed.endpoint().validator());
    }

    @Override
    public int compareTo(Entry other) {
      return ORDER.compare(this, other);
    }
  }

  private final PeerSettings settings;
  private final NodeEnvironment environment;
  private final ServedPairs served;
  private final Map<Entry, KnownEndpoint> book;
  private final BoundedMap<ListenAddress, PublicKey> nodeAt = new BoundedMap<>(MAX_FOUND);
  private final Set<ListenAddress> archives = new LinkedHashSet<>();
  private Map<NetworkId, SignedEndpoint> own = Map.of();
  private Set<NetworkId> networks = Set.of();
  private long renewedMillis;

  AddressBook(PeerSettings settings, NodeEnvironment environment, ServedPairs served, long now) {
    this.settings = settings;
    this.environment = environment;
    this.served = served;
    this.book = settings.endpoints().entries;
    environment
        .validator()
        .ifPresent(
            self -> book.keySet().removeIf(entry -> entry.validator().equals(self.publicKey())));
    renew(now);
  }

  private void renew(long nowMillis) {
    networks = served.networks();
    own = new EnumMap<>(NetworkId.class);
    for (NetworkId network : networks) {
      settings
          .ownEndpoint(environment.validator(), network)
          .ifPresent(signed -> own.put(network, signed));
    }
    renewedMillis = nowMillis;
  }

  /** This validator's endpoints, if it is time to tell them again or there is another network. */
  List<SignedEndpoint> renewal(long nowMillis) {
    if (nowMillis - renewedMillis < KnownEndpoint.RENEWAL.toMillis()
        && networks.equals(served.networks())) {
      return List.of();
    }
    renew(nowMillis);
    return List.copyOf(own.values());
  }

  /** Which of these endpoints would be kept if their signatures are valid. */
  List<SignedEndpoint> news(List<SignedEndpoint> told, Object teller, long nowMillis) {
    return told.stream().filter(endpoint -> isNews(endpoint, teller, nowMillis)).toList();
  }

  private boolean isNews(SignedEndpoint told, Object teller, long nowMillis) {
    PublicKey validator = told.endpoint().validator();
    Optional<KnownEndpoint> known = Optional.ofNullable(book.get(Entry.of(told)));
    boolean foreign =
        !served.networks().contains(told.endpoint().network())
            || environment.validator().filter(v -> v.publicKey().equals(validator)).isPresent();
    return !foreign
        && known.filter(k -> !k.givesWayTo(told, nowMillis)).isEmpty()
        && (known.isPresent() || isPreferred(validator) || hasRoom(teller, nowMillis));
  }

  /** Stores what is news of endpoints whose signatures are valid, and returns it. */
  List<SignedEndpoint> learn(List<SignedEndpoint> valid, Object teller, long nowMillis) {
    List<SignedEndpoint> learned = new ArrayList<>();
    for (SignedEndpoint told : valid) {
      if (isNews(told, teller, nowMillis)) {
        Entry entry = Entry.of(told);
        if (!book.containsKey(entry) && !isPreferred(entry.validator())) {
          givingWay(teller).ifPresent(book::remove);
        }
        book.merge(
            entry,
            KnownEndpoint.first(told, teller, nowMillis),
            (known, first) -> known.replacedBy(told, teller, nowMillis));
        learned.add(told);
      }
    }
    return learned;
  }

  boolean isPreferred(PublicKey validator) {
    return environment.pins().governors().contains(validator) || served.isMember(validator);
  }

  private boolean hasRoom(Object teller, long nowMillis) {
    book.entrySet()
        .removeIf(e -> !isPreferred(e.getKey().validator()) && !e.getValue().isCurrent(nowMillis));
    return others().size() < MAX_OTHERS || givingWay(teller).isPresent();
  }

  private List<Map.Entry<Entry, KnownEndpoint>> others() {
    return book.entrySet().stream().filter(e -> !isPreferred(e.getKey().validator())).toList();
  }

  /**
   * Whose endpoint leaves for a new one when there is no room among the others: one of whoever told
   * most of them, if that is not the teller of the new one.
   */
  private Optional<Entry> givingWay(Object teller) {
    List<Map.Entry<Entry, KnownEndpoint>> others = others();
    if (others.size() < MAX_OTHERS) {
      return Optional.empty();
    }
    Map<Object, Integer> told = new HashMap<>();
    others.forEach(e -> told.merge(e.getValue().teller(), 1, Integer::sum));
    return others.stream()
        .max(
            Comparator.comparing(
                    (Map.Entry<Entry, KnownEndpoint> e) ->
                        told.getOrDefault(e.getValue().teller(), 0))
                .thenComparing(e -> -e.getValue().sinceMillis()))
        .filter(e -> told.getOrDefault(e.getValue().teller(), 0) > told.getOrDefault(teller, 0) + 1)
        .map(Map.Entry::getKey);
  }

  /**
   * The node that was dialed at this address has gone on to a later network: its host may have an
   * archive.
   */
  void handedOver(ListenAddress node) {
    if (archives.size() < MAX_OTHERS) {
      archives.add(new ListenAddress(node.host(), ARCHIVE_PORT));
    }
  }

  /**
   * Addresses to dial for a pair: the configured peers, the members' known endpoints, and archives.
   */
  List<ListenAddress> ofMembers(Committee committee, long nowMillis) {
    return Stream.concat(dialable(committee::contains, nowMillis).stream(), archives.stream())
        .distinct()
        .toList();
  }

  /** Addresses to dial without knowing a committee: the configured peers and pinned governors. */
  List<ListenAddress> trusted(long nowMillis) {
    return dialable(environment.pins().governors()::contains, nowMillis);
  }

  /** All other addresses, those where a node was found before first. */
  List<ListenAddress> told(long nowMillis) {
    Set<ListenAddress> trusted = Set.copyOf(trusted(nowMillis));
    return dialable(validator -> true, nowMillis).stream()
        .filter(address -> !trusted.contains(address))
        .sorted(Comparator.comparing(address -> nodeAt(address).isEmpty()))
        .toList();
  }

  private List<ListenAddress> dialable(Predicate<PublicKey> wanted, long nowMillis) {
    Set<ListenAddress> targets = new LinkedHashSet<>(settings.peers().keySet());
    book.forEach(
        (entry, known) -> {
          if (wanted.test(entry.validator())
              && known.isCurrent(nowMillis)
              && !known.signed().endpoint().nodeKey().equals(settings.nodeKey())) {
            targets.add(known.signed().endpoint().address());
          }
        });
    return List.copyOf(targets);
  }

  /** The endpoints to send to peers of a network, members first. */
  List<SignedEndpoint> shared(NetworkId network, long nowMillis) {
    List<SignedEndpoint> all = new ArrayList<>();
    Optional.ofNullable(own.get(network)).ifPresent(all::add);
    book.entrySet().stream()
        .filter(e -> e.getKey().network() == network && e.getValue().isCurrent(nowMillis))
        .sorted(Comparator.comparing(e -> !isPreferred(e.getKey().validator())))
        .forEach(e -> all.add(e.getValue().signed()));
    return all;
  }

  /** Hosts that the operator, a pinned governor or a member named, as far as they are literal. */
  Set<AddressRange> knownHosts(long nowMillis) {
    Set<AddressRange> known = new HashSet<>();
    dialable(this::isPreferred, nowMillis)
        .forEach(address -> AddressRange.ofLiteral(address.host()).ifPresent(known::add));
    return known;
  }

  /** Records the node found at an address; only a connection dialed here proves that. */
  void found(ListenAddress address, PublicKey node) {
    nodeAt.put(address, node);
  }

  Optional<PublicKey> nodeAt(ListenAddress address) {
    return nodeAt.get(address);
  }

  /** Gives a peer the class that it has now. */
  void classify(PeerConnection peer) {
    peer.standing().become(classOf(peer));
  }

  private PeerClass classOf(PeerConnection peer) {
    if (peer.validator().filter(served::isMember).isPresent()) {
      return PeerClass.MEMBER;
    }
    return isConfigured(peer.nodeKey()) ? PeerClass.PINNED : PeerClass.STRANGER;
  }

  /** Whether the operator configured this node's key, or an address that leads to it. */
  private boolean isConfigured(PublicKey node) {
    return settings.peers().entrySet().stream()
        .anyMatch(
            peer -> peer.getValue().or(() -> nodeAt.get(peer.getKey())).equals(Optional.of(node)));
  }
}
