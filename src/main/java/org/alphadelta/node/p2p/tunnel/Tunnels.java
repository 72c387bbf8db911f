package org.alphadelta.node.p2p.tunnel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.p2p.budget.WorkBudget;
import org.alphadelta.protocol.wire.Cost;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.TunnelMessage.Cause;
import org.alphadelta.protocol.wire.TunnelMessage.Routes;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelClose;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelData;
import org.alphadelta.protocol.wire.TunnelMessage.TunnelOpen;

/**
 * Opens, accepts and relays the tunnels of a node. Thread-safe. The connections call it on their
 * own threads, so relaying a vote needs no thread switch.
 */
public final class Tunnels {

  /**
   * The least price of a frame of tunnel data. It keeps the TLS records of such frames, which the
   * link pays for, to about a third of the link's budget.
   */
  private static final long MIN_DATA_NANOS = 4 * Cost.FRAME.toNanos();

  private final MonotonicClock clock;
  private final PeerMemory memory;
  private final BiConsumer<Neighbor, TunnelChannel> accepted;
  private final Map<Neighbor, TunnelMultiplexer> multiplexers = new HashMap<>();
  private final TunnelQuota quota = new TunnelQuota();

  /**
   * The CPU time for the tunnel data from each account. While an account is in debt, those of its
   * tunnels get no credit that take more than an equal part. Its other tunnels and its links stay
   * as fast as before, because the data may be that of others.
   */
  private final Map<PublicKey, TokenBucket> buckets = new HashMap<>();

  private Neighbors neighbors = Neighbors.NONE;

  /**
   * Creates the tunnels of a node.
   *
   * @param accepted takes each tunnel that ends here, with its last relay; it must not block
   */
  public Tunnels(
      MonotonicClock clock, PeerMemory memory, BiConsumer<Neighbor, TunnelChannel> accepted) {
    this.clock = clock;
    this.memory = memory;
    this.accepted = accepted;
  }

  /**
   * Sets the current connections, and ends the tunnels of those that have closed or lost their
   * trust. Call this several times a second, because it also resumes throttled tunnels.
   */
  public synchronized void setNeighborsAndEndStaleTunnels(Neighbors now) {
    neighbors = now;
    quota.forgetIdle(clock.millis());
    buckets
        .values()
        .removeIf(bucket -> bucket.requiredWaitNanos(clock.nanos()) == -WorkBudget.BURST_NANOS);
    for (Neighbor neighbor : List.copyOf(multiplexers.keySet())) {
      if (!now.all().contains(neighbor)) {
        multiplexerFor(neighbor).legs().forEach(leg -> leg.closeSilently(Cause.ENDED));
        multiplexers.remove(neighbor);
      } else if (neighbor.quotaKey().isEmpty()) {
        multiplexerFor(neighbor).legs().forEach(leg -> leg.endTunnel(Cause.UNTRUSTED));
      } else {
        multiplexerFor(neighbor).legs().forEach(TunnelMultiplexer.Leg::sendCreditIfDue);
      }
    }
  }

  /** Opens a tunnel through a neighbor. Nothing but the handshake shows who is at its other end. */
  synchronized TunnelChannel open(Neighbor relay, PublicKey target, boolean anyRoute) {
    TunnelChannel channel = new TunnelChannel(this);
    TunnelHalf.join(multiplexerFor(relay).openTunnel(target, target, anyRoute), channel, () -> {});
    return channel;
  }

  /**
   * Handles a neighbor's message. One for an unknown id is dropped, because it may have crossed a
   * close.
   */
  public synchronized void onMessage(Neighbor from, TunnelMessage message) {
    switch (message) {
      case TunnelOpen open ->
          acceptOrRelay(from, open)
              .ifPresent(cause -> from.send(new TunnelClose(open.id(), cause), () -> {}));
      case TunnelData data -> onData(from, data);
      case TunnelCredit credit ->
          findLeg(from, credit.id()).ifPresent(leg -> leg.onCredit(credit.bytes()));
      case TunnelClose close ->
          findLeg(from, close.id()).ifPresent(leg -> leg.closeSilently(close.cause()));
      case Routes routes -> {} // the connection keeps them
    }
  }

  /** The operator's own machines pay nothing, because the origin of their data has paid there. */
  private void onData(Neighbor from, TunnelData data) {
    Optional<TunnelMultiplexer.Leg> leg = findLeg(from, data.id());
    if (!from.isOwnSentry() && !from.isPrivatePeer()) {
      long nanos = Cost.FRAME.toNanos() + Cost.decodingNanos(data.content().length());
      Optional<PublicKey> account = from.quotaKey();
      if (leg.isPresent() && account.isPresent()) {
        long price = Math.max(MIN_DATA_NANOS, nanos);
        if (buckets
                .computeIfAbsent(account.get(), first -> newBucket(WorkBudget.BURST_NANOS))
                .charge(price, clock.nanos())
            > 0) {
          leg.get().excess.charge(price * legCount(account), clock.nanos());
        }
      } else {
        from.chargeCpu(nanos);
      }
    }
    leg.ifPresent(open -> open.onData(data.content()));
  }

  private long legCount(Optional<PublicKey> account) {
    return multiplexers.values().stream()
        .filter(multiplexer -> multiplexer.neighbor().quotaKey().equals(account))
        .mapToLong(TunnelMultiplexer::legCount)
        .sum();
  }

  TokenBucket newBucket(long burstNanos) {
    return new TokenBucket(burstNanos, clock.nanos());
  }

  boolean isThrottled(Neighbor neighbor, TunnelMultiplexer.Leg leg) {
    return isOverCpuBudget(neighbor) && leg.excess.requiredWaitNanos(clock.nanos()) > 0;
  }

  boolean isOverCpuBudget(Neighbor neighbor) {
    return neighbor
        .quotaKey()
        .map(buckets::get)
        .filter(bucket -> bucket.requiredWaitNanos(clock.nanos()) > 0)
        .isPresent();
  }

  /** Accepts or relays a tunnel, or returns why not. */
  private Optional<Cause> acceptOrRelay(Neighbor from, TunnelOpen open) {
    Optional<PublicKey> account = from.quotaKey();
    if (account.isEmpty()) {
      return Optional.of(Cause.UNTRUSTED);
    }
    if (!multiplexerFor(from).isAvailableRemoteId(open.id())) {
      findLeg(from, open.id()).ifPresent(leg -> leg.closeSilently(Cause.VIOLATION));
      return Optional.of(Cause.VIOLATION);
    }
    boolean endsHere = neighbors.own().contains(open.target());
    List<Neighbor> onward = neighbors.nextHops(from, open.target(), open.anyRoute());
    if (!endsHere && onward.isEmpty()) {
      return Optional.of(Cause.NO_ROUTE);
    }
    Optional<Neighbor> hop = endsHere ? Optional.empty() : Optional.of(pickRandom(onward));
    // The last relay resolves a machine's name, so the end sees only its validator key.
    Optional<PublicKey> member = hop.flatMap(peer -> peer.resolveName(open.target()));
    TunnelQuota.Key key =
        new TunnelQuota.Key(
            account.get(), member.isPresent() ? hop.orElseThrow().nodeKey() : open.target());
    if (!quota.tryAcquire(
        key, endsHere ? TunnelQuota.ACCEPTED : TunnelQuota.RELAYED, clock.millis())) {
      return Optional.of(Cause.OVER_QUOTA);
    }
    TunnelHalf next =
        endsHere
            ? new TunnelChannel(this)
            : multiplexerFor(hop.orElseThrow())
                .openTunnel(key.account(), member.orElse(open.target()), false);
    TunnelHalf.join(
        multiplexerFor(from).addLeg(open.id(), key.account()), next, () -> quota.release(key));
    if (next instanceof TunnelChannel channel) {
      channel.chargeHandshakeMemory();
      accepted.accept(from, channel);
    }
    return Optional.empty();
  }

  /** Chooses at random, so that no relay can arrange to be chosen every time. */
  static <T> T pickRandom(List<T> choices) {
    return choices.get(ThreadLocalRandom.current().nextInt(choices.size()));
  }

  /** Returns the memory for the data that a leg receives. The budget may end the tunnel. */
  PeerMemory.Holder registerLegMemory(TunnelMultiplexer.Leg leg, PublicKey opener) {
    return memory.registerHolder(
        CostOwner.validator(opener), PeerMemory.Kind.TUNNEL, () -> evict(leg));
  }

  private synchronized void evict(TunnelMultiplexer.Leg leg) {
    leg.endTunnel(Cause.BACKLOG);
  }

  private Optional<TunnelMultiplexer.Leg> findLeg(Neighbor neighbor, long id) {
    return Optional.ofNullable(multiplexers.get(neighbor))
        .flatMap(multiplexer -> multiplexer.findLeg(id));
  }

  private TunnelMultiplexer multiplexerFor(Neighbor neighbor) {
    return multiplexers.computeIfAbsent(neighbor, first -> new TunnelMultiplexer(this, first));
  }
}
