package org.alphadelta.node.p2p.mesh;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.MissingKey;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.Recipient;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.Scope;

/**
 * Tracks the chain pairs (each an Alpha and a Delta chain) that this node serves to peers. For each
 * pair, it stores the committee and the actors that receive peer messages.
 */
final class ServedPairs {
  private static final Comparator<GenesisPairId> NEWEST_FIRST =
      (one, other) -> Boolean.compare(other.isLaterThan(one), one.isLaterThan(other));

  private final Map<GenesisPairId, Peers.Serve> served = new LinkedHashMap<>();
  private Optional<Recipient<?>> search = Optional.empty();
  private boolean searching;
  private Optional<Recipient<?>> genesisStore = Optional.empty();
  private Optional<GenesisPairId> current = Optional.empty();
  private List<UpgradeCertificate> certificates = List.of();
  private final Map<GenesisPairId, Long> activations = new LinkedHashMap<>();
  private final Map<GenesisPairId, Members> members = new LinkedHashMap<>();

  /** The position of each member's key in {@link Members#keys}, with the newest chains first. */
  private final Map<PublicKey, Integer> ranks = new HashMap<>();

  private final Set<PublicKey> retired = new HashSet<>();
  private Map<PublicKey, PublicKey> aliases = Map.of();
  private final Optional<ValidatorKeys> signing;
  private final NetworkId pinned;

  /**
   * Creates a tracker with no chains yet. {@code pinned} is the network that the operator
   * configured, such as testnet. Peers may always ask this node for that network's genesis.
   */
  ServedPairs(NetworkId pinned, Optional<ValidatorKeys> signing) {
    this.signing = signing;
    this.pinned = pinned;
  }

  /**
   * Adds a chain pair to those that this node serves, or updates its entry. Returns the receiving
   * actors that were not yet registered for this pair.
   */
  List<Recipient<?>> registerPair(Peers.Serve serve) {
    Optional<Peers.Serve> before = Optional.ofNullable(served.put(serve.pair(), serve));
    if (!members.containsKey(serve.pair())) {
      members.put(serve.pair(), Members.of(serve.members()));
    }
    rebuildMemberRanks();
    return serve.recipients().stream()
        .filter(to -> before.filter(b -> isAmong(to, b.recipients())).isEmpty())
        .toList();
  }

  /** Replaces the members of a chain pair. */
  void setMembers(GenesisPairId pair, Members now) {
    members.put(pair, now);
    rebuildMemberRanks();
  }

  /**
   * The newest chains that know a key decide about it, so that archived chains do not keep a key in
   * its class that a validator change has removed since. Chains that an upgrade has replaced add no
   * keys at all.
   */
  private void rebuildMemberRanks() {
    Map<PublicKey, PublicKey> all = new HashMap<>();
    members.values().forEach(one -> all.putAll(one.aliases()));
    aliases = Map.copyOf(all);
    ranks.clear();
    retired.clear();
    members.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(NEWEST_FIRST))
        .forEach(
            entry -> {
              Members one = entry.getValue();
              if (isReplaced(entry.getKey())) {
                one.keys().stream().filter(key -> !isMember(key)).forEach(retired::add);
              }
              one.keys().stream()
                  .filter(key -> !retired.contains(key))
                  .forEach(key -> ranks.putIfAbsent(key, ranks.size()));
              one.retired().stream().filter(key -> !isMember(key)).forEach(retired::add);
            });
  }

  /** Until this node has closed both chains, they may need the vote of a key that is leaving. */
  private boolean isReplaced(GenesisPairId pair) {
    Peers.Serve serve = served.get(pair);
    return serve != null
        && serve.scope() == Scope.READ_ONLY
        && served.keySet().stream().anyMatch(other -> other.isLaterThan(pair));
  }

  /** Returns the keys of the members of one served pair. */
  Set<PublicKey> members(GenesisPairId pair) {
    return Objects.requireNonNull(members.get(pair)).keys().stream()
        .filter(this::isMember)
        .collect(Collectors.toSet());
  }

  private static boolean isAmong(Recipient<?> recipient, List<Recipient<?>> others) {
    return others.stream().anyMatch(other -> other.actor().equals(recipient.actor()));
  }

  /**
   * Starts or stops the search for a genesis. The recipient stays, because a dial may complete
   * after the search, and the next search must know that connection.
   */
  void setGenesisSearch(Optional<Recipient<?>> to) {
    searching = to.isPresent();
    search = to.or(() -> search);
  }

  void setGenesisStore(Recipient<?> to) {
    genesisStore = Optional.of(to);
  }

  void setCurrentPair(GenesisPairId pair) {
    current = Optional.of(pair);
  }

  void setCertificates(List<UpgradeCertificate> found) {
    certificates = found;
  }

  /**
   * Records the height at which an upgrade of these Alpha and Delta chains takes effect. Returns
   * false if the same height was already recorded for them.
   */
  boolean recordActivationHeight(GenesisPairId pair, long activation) {
    return !Long.valueOf(activation).equals(activations.put(pair, activation));
  }

  /**
   * Tells a peer the height at which an upgrade takes effect, if an upgrade is scheduled on the
   * chains that the peer is connected for.
   */
  void announceUpgrade(PeerConnection to) {
    to.pair()
        .map(activations::get)
        .ifPresent(activation -> to.send(new PeerMessage.UpgradeScheduled(activation)));
  }

  /**
   * Returns what the connected peers have announced about an upgrade of the chains that this node
   * runs. Returns empty if the node runs no chains yet.
   */
  Optional<UpgradeAnnouncements> upgradeAnnouncements(Collection<PeerConnection> connections) {
    return current
        .flatMap(pair -> Optional.ofNullable(served.get(pair)))
        .map(
            serve ->
                new UpgradeAnnouncements(
                    Optional.ofNullable(activations.get(serve.pair())),
                    Objects.requireNonNull(members.get(serve.pair())).committee(),
                    connections.stream()
                        .filter(c -> c.pair().equals(Optional.of(serve.pair())))
                        .toList()));
  }

  boolean serves(GenesisPairId pair) {
    return served.containsKey(pair);
  }

  Optional<GenesisPairId> currentPair() {
    return current;
  }

  boolean isSearchingForGenesis() {
    return searching;
  }

  /**
   * Calls {@code action} for each pair of Alpha and Delta chains whose peers this node dials, with
   * the keys of its members.
   *
   * <p>When this validator leaves its old chains in an upgrade, it keeps dialing their peers until
   * the new chains run. It may still need one of those peers to send a parameter file, from which
   * the new genesis is generated.
   */
  void forEachPairToDial(BiConsumer<GenesisPairId, Set<PublicKey>> action) {
    served.forEach(
        (pair, serve) -> {
          if (serve.dial() || current.equals(Optional.of(pair))) {
            action.accept(pair, members(pair));
          }
        });
  }

  /**
   * Returns the networks that this node serves: the configured network, the networks of its chains,
   * and the networks from which known upgrades started. There is more than one only after an
   * upgrade to another network.
   */
  Set<NetworkId> networks() {
    Set<NetworkId> networks = EnumSet.of(pinned);
    served.keySet().forEach(pair -> networks.add(pair.network()));
    certificates.forEach(upgrade -> networks.add(upgrade.source().network()));
    return networks;
  }

  boolean isMember(PublicKey validator) {
    return ranks.containsKey(validator);
  }

  /** Returns whether a key has a member's rights on the chains for which a peer is connected. */
  boolean isMember(PublicKey validator, PeerConnection on) {
    return isMember(validator)
        && on.pair().map(members::get).map(of -> of.keys().contains(validator)).orElse(true);
  }

  /** Returns whether a key was a member of a peer's chains until their upgrade. */
  boolean hasLeftInUpgrade(PublicKey validator, PeerConnection on) {
    return !isMember(validator, on)
        && on.pair().map(members::get).filter(of -> of.committee().contains(validator)).isPresent();
  }

  /** Returns the {@link Members#aliases} of all served chains. */
  Map<PublicKey, PublicKey> aliases() {
    return aliases;
  }

  /** Returns whether a validator change or an upgrade has removed this key. */
  boolean isRetired(PublicKey validator) {
    return retired.contains(validator);
  }

  /**
   * Returns the {@link Limits#MAX_PROVEN_KEYS} keys that matter most: the members' keys in the
   * order of {@link Members#keys}, and then the others in the given order.
   */
  List<PublicKey> selectTopRankedKeys(Stream<PublicKey> keys) {
    return keys.distinct()
        .sorted(Comparator.comparingInt(key -> ranks.getOrDefault(key, Integer.MAX_VALUE)))
        .limit(Limits.MAX_PROVEN_KEYS)
        .toList();
  }

  boolean hasKeys() {
    return signing.isPresent();
  }

  boolean isOwn(PublicKey validator) {
    return signing.filter(own -> own.holds(validator)).isPresent();
  }

  List<Signer> keysToProve() {
    return signing.map(this::keysToProve).orElse(List.of());
  }

  /**
   * Returns the keys with which this validator shows itself to peers: those that are members, and
   * the newest one, which the chains may name next.
   */
  List<Signer> keysToProve(ValidatorKeys own) {
    List<Signer> all = own.all().stream().filter(key -> !(key instanceof MissingKey)).toList();
    Stream<PublicKey> wanted =
        Stream.concat(
            Stream.of(all.getLast().publicKey()).filter(key -> !isRetired(key)),
            all.stream().map(Signer::publicKey).filter(this::isMember));
    return selectTopRankedKeys(wanted).stream()
        .flatMap(key -> all.stream().filter(held -> held.publicKey().equals(key)))
        .toList();
  }

  /**
   * Returns whether the search for a genesis uses a connection. A sentry cannot dial its validator,
   * which may be its only source for the genesis of an upgrade.
   */
  boolean isForGenesisSearch(PeerConnection connection) {
    return (!connection.inbound() && connection.pair().filter(this::serves).isEmpty())
        || connection.isPrivatePeer();
  }

  List<Recipient<?>> recipients(PeerConnection connection) {
    List<Recipient<?>> recipients = new ArrayList<>();
    Optional<Peers.Serve> serve = connection.pair().map(served::get);
    serve.ifPresent(s -> recipients.addAll(s.recipients()));
    if (isForGenesisSearch(connection)) {
      search.ifPresent(recipients::add);
    }
    genesisStore.ifPresent(recipients::add);
    recipients.removeIf(to -> !to.canReceiveIn(connection.scope()));
    return recipients;
  }

  AdmissionPolicy admissionPolicy() {
    Map<GenesisPairId, Scope> scopes = new LinkedHashMap<>();
    served.forEach((pair, to) -> scopes.put(pair, to.scope()));
    return new AdmissionPolicy(networks(), scopes, current, certificates, activations);
  }
}
