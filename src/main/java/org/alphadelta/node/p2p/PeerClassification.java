package org.alphadelta.node.p2p;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.p2p.socket.RoundTrip;
import org.alphadelta.node.p2p.socket.Silence;
import org.alphadelta.node.p2p.tunnel.Neighbor;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage;

/**
 * The facts about a connected peer that can change: its validator keys, its trust level ({@link
 * PeerClass}), which depends on the current committees, whether it counts this node as a member,
 * the upgrade height that it has announced, how long it has been silent, and why it left. Any
 * thread may read them.
 */
public final class PeerClassification {
  /**
   * A trust level and the keys from which it follows. They change together.
   *
   * @param keys the proven validator keys, those of members first
   * @param memberKeys those of them that count as members; empty unless the class is {@code MEMBER}
   */
  public record Rank(PeerClass peerClass, List<PublicKey> keys, List<PublicKey> memberKeys) {}

  /**
   * The peer's part in a set-up with sentries.
   *
   * @param namedBy the members whose signed endpoints name the peer as their sentry
   * @param machines the {@linkplain TunnelMessage#machineName names} of the machines of those
   *     endpoints
   */
  public record SentryRole(
      boolean isOwnSentry,
      boolean isPrivatePeer,
      List<PublicKey> namedBy,
      List<PublicKey> machines) {}

  private final Optional<AddressRange> range;
  private final Silence silence = new Silence();
  private final RoundTrip roundTrip = new RoundTrip();
  private final HandledDeliveries handled = new HandledDeliveries();
  private volatile boolean unclaimed;
  private volatile boolean replacement;
  private final Set<ChainKind> awaitedOn = ConcurrentHashMap.newKeySet();
  private volatile Rank rank;
  private volatile Map<PublicKey, PublicKey> aliases = Map.of();
  private volatile Optional<PublicKey> departedKey = Optional.empty();
  private volatile boolean configured;
  private volatile boolean wholeBlocks;
  private volatile SentryRole role = new SentryRole(false, false, List.of(), List.of());
  private volatile TunnelMessage.Routes routes = TunnelMessage.Routes.NONE;
  private volatile Optional<Neighbor> relay = Optional.empty();
  private volatile Optional<ListenAddress> advertised = Optional.empty();
  private volatile Optional<PeerMessage.Recognition.Verdict> recognition = Optional.empty();
  private volatile Optional<Long> activation = Optional.empty();
  private volatile LongConsumer budget = workNanos -> {};
  private volatile BooleanSupplier memoryLow = () -> false;
  private Departure departure = Departure.LOST;

  /**
   * Creates the classification of a newly connected peer. {@code first} is the peer's initial trust
   * level, and {@code keys} are the validator keys of its handshake. {@code range} is the IP range
   * from which an inbound peer connected.
   */
  public PeerClassification(PeerClass first, List<PublicKey> keys, Optional<AddressRange> range) {
    this.range = range;
    this.configured = first == PeerClass.PINNED;
    this.rank = new Rank(first, keys, first == PeerClass.MEMBER ? keys : List.of());
  }

  public Optional<AddressRange> range() {
    return range;
  }

  public Silence silence() {
    return silence;
  }

  public RoundTrip roundTrip() {
    return roundTrip;
  }

  HandledDeliveries handledDeliveries() {
    return handled;
  }

  boolean isAddressUnclaimedByPeer() {
    return unclaimed;
  }

  /** Returns whether the dialer has chosen this link in place of an older one. */
  public boolean isReplacement() {
    return replacement;
  }

  void setLinkChoice(boolean isUnclaimed, boolean isReplacement) {
    unclaimed = isUnclaimed;
    replacement = isReplacement;
  }

  Rank rank() {
    return rank;
  }

  /** Returns whether the operator has configured this peer, which may also be a member. */
  public boolean isConfigured() {
    return configured;
  }

  public void setConfigured(boolean now) {
    configured = now;
  }

  /** Returns whether proposals on this connection must carry their whole block. */
  public boolean needsWholeBlocks() {
    return wholeBlocks;
  }

  void disableCompactBlocks() {
    wholeBlocks = true;
  }

  /**
   * Says whether a chain's consensus is waiting for this peer's block, which then has reserved
   * memory.
   */
  public void setBlockAwaited(ChainKind chain, boolean now) {
    if (now) {
      awaitedOn.add(chain);
    } else {
      awaitedOn.remove(chain);
    }
  }

  public boolean isBlockAwaited() {
    return !awaitedOn.isEmpty();
  }

  /** Sets, for the other keys of validators that rotate, the key that owns their quotas. */
  public void setQuotaKeyAliases(Map<PublicKey, PublicKey> now) {
    aliases = now;
  }

  /**
   * Returns the peer's key that has left the connection's chains in their upgrade. It has no
   * member's budget, but consensus still keeps what it signs as evidence.
   */
  public Optional<PublicKey> departedKey() {
    return departedKey;
  }

  public void setDepartedKey(Optional<PublicKey> now) {
    departedKey = now;
  }

  PublicKey quotaOwnerOf(PublicKey key) {
    return aliases.getOrDefault(key, key);
  }

  /** Sets the receiver of {@link PeerConnection#chargeCpu}, which any thread may call. */
  public void setCpuChargeCallback(LongConsumer now) {
    budget = now;
  }

  void chargeCpu(long workNanos) {
    budget.accept(workNanos);
  }

  /** Sets the source of {@link #isMemoryLow}, which any thread may call. */
  public void setMemoryLowCheck(BooleanSupplier check) {
    memoryLow = check;
  }

  /** Returns whether the memory of connections is so short that this one may soon be closed. */
  public boolean isMemoryLow() {
    return memoryLow.getAsBoolean();
  }

  public void set(Rank next) {
    rank = next;
  }

  public void set(SentryRole next) {
    role = next;
  }

  public SentryRole sentryRole() {
    return role;
  }

  TunnelMessage.Routes routes() {
    return routes;
  }

  /** Notes the peer's routes. Only the dialer knows that an address is unclaimed, so it says so. */
  void setRoutes(TunnelMessage.Routes now, PublicKey ownNodeKey) {
    routes = now;
    unclaimed |= range.isPresent() && now.far().contains(ownNodeKey);
  }

  /** Returns the connection that carries this one, if it runs through a tunnel. */
  public Optional<Neighbor> relay() {
    return relay;
  }

  /** Returns the address in the peer's hello, which is unproven. */
  public Optional<ListenAddress> advertisedAddress() {
    return advertised;
  }

  void setRelayAndAddress(Optional<Neighbor> through, Optional<ListenAddress> address) {
    relay = through;
    advertised = address;
  }

  /** Returns whether the peer counts this node as a member, or empty if it has not said. */
  public Optional<PeerMessage.Recognition.Verdict> recognition() {
    return recognition;
  }

  void setRecognition(PeerMessage.Recognition.Verdict verdict) {
    recognition = Optional.of(verdict);
  }

  /** Returns the activation height of the upgrade that the peer has announced, if any. */
  public Optional<Long> announcedActivationHeight() {
    return activation;
  }

  public synchronized Departure departure() {
    return departure;
  }

  /** Notes why the connection ends. The first reason counts. */
  synchronized void recordDeparture(Departure why) {
    if (departure.equals(Departure.LOST)) {
      departure = why;
    }
  }

  public void setAnnouncedActivationHeight(Optional<Long> height) {
    activation = height;
  }
}
