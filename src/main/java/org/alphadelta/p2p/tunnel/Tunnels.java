package org.alphadelta.p2p.tunnel;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BiConsumer;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.TokenBucket;
import org.alphadelta.p2p.budget.CostOwner;
import org.alphadelta.p2p.budget.PeerMemory;
import org.alphadelta.p2p.budget.WorkBudget;
import org.alphadelta.wire.Cost;
import org.alphadelta.wire.TunnelMessage;
import org.alphadelta.wire.TunnelMessage.Cause;
import org.alphadelta.wire.TunnelMessage.Routes;
import org.alphadelta.wire.TunnelMessage.TunnelClose;
import org.alphadelta.wire.TunnelMessage.TunnelCredit;
import org.alphadelta.wire.TunnelMessage.TunnelData;
import org.alphadelta.wire.TunnelMessage.TunnelOpen;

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
  public synchronized void update(Neighbors now) {
    neighbors = now;
    quota.forgetPaid(clock.millis());
    buckets.values().removeIf(bucket -> bucket.owedNanos(clock.nanos()) == -WorkBudget.BURST_NANOS);
    for (Neighbor neighbor : List.copyOf(multiplexers.keySet())) {
      if (!now.all().contains(neighbor)) {
        multiplexer(neighbor).legs().forEach(leg -> leg.closed(Cause.ENDED));
        multiplexers.remove(neighbor);
      } else if (neighbor.account().isEmpty()) {
        multiplexer(neighbor).legs().forEach(leg -> leg.end(Cause.UNTRUSTED));
      } else {
        multiplexer(neighbor).legs().forEach(TunnelMultiplexer.Leg::giveCredit);
      }
    }
  }

  /** Opens a tunnel through a neighbor. Nothing but the handshake shows who is at its other end. */
  synchronized TunnelChannel open(Neighbor relay, PublicKey target, boolean anyRoute) {
    TunnelChannel channel = new TunnelChannel(this);
    TunnelHalf.join(multiplexer(relay).open(target, target, anyRoute), channel, () -> {});
    return channel;
  }

  /**
   * Handles a neighbor's message. One for an unknown id is dropped, because it may have crossed a
   * close.
   */
  public synchronized void receive(Neighbor from, TunnelMessage message) {
    switch (message) {
      case TunnelOpen open ->
          admit(from, open)
              .ifPresent(cause -> from.send(new TunnelClose(open.id(), cause), () -> {}));
      case TunnelData data -> received(from, data);
      case TunnelCredit credit ->
          leg(from, credit.id()).ifPresent(leg -> leg.credited(credit.bytes()));
      case TunnelClose close -> leg(from, close.id()).ifPresent(leg -> leg.closed(close.cause()));
      case Routes routes -> {} // the connection keeps them
    }
  }

  /** The operator's own machines pay nothing, because the origin of their data has paid there. */
  private void received(Neighbor from, TunnelData data) {
    Optional<TunnelMultiplexer.Leg> leg = leg(from, data.id());
    if (!from.isOwnSentry() && !from.isPrivatePeer()) {
      long nanos = Cost.FRAME.toNanos() + Cost.decodingNanos(data.content().length());
      Optional<PublicKey> account = from.account();
      if (leg.isPresent() && account.isPresent()) {
        long price = Math.max(MIN_DATA_NANOS, nanos);
        if (buckets
                .computeIfAbsent(account.get(), first -> newBucket(WorkBudget.BURST_NANOS))
                .charge(price, clock.nanos())
            > 0) {
          leg.get().excess.charge(price * legCount(account), clock.nanos());
        }
      } else {
        from.charge(nanos);
      }
    }
    leg.ifPresent(open -> open.received(data.content()));
  }

  private long legCount(Optional<PublicKey> account) {
    return multiplexers.values().stream()
        .filter(multiplexer -> multiplexer.neighbor().account().equals(account))
        .mapToLong(TunnelMultiplexer::legCount)
        .sum();
  }

  TokenBucket newBucket(long burstNanos) {
    return new TokenBucket(burstNanos, clock.nanos());
  }

  boolean isThrottled(Neighbor neighbor, TunnelMultiplexer.Leg leg) {
    return isInDebt(neighbor) && leg.excess.owedNanos(clock.nanos()) > 0;
  }

  boolean isInDebt(Neighbor neighbor) {
    return neighbor
        .account()
        .map(buckets::get)
        .filter(bucket -> bucket.owedNanos(clock.nanos()) > 0)
        .isPresent();
  }

  /** Accepts or relays a tunnel, or returns why not. */
  private Optional<Cause> admit(Neighbor from, TunnelOpen open) {
    Optional<PublicKey> account = from.account();
    if (account.isEmpty()) {
      return Optional.of(Cause.UNTRUSTED);
    }
    if (!multiplexer(from).isFree(open.id())) {
      leg(from, open.id()).ifPresent(leg -> leg.closed(Cause.VIOLATION));
      return Optional.of(Cause.VIOLATION);
    }
    boolean endsHere = neighbors.own().contains(open.target());
    List<Neighbor> onward = neighbors.onward(from, open.target(), open.anyRoute());
    if (!endsHere && onward.isEmpty()) {
      return Optional.of(Cause.NO_ROUTE);
    }
    TunnelQuota.Key key = new TunnelQuota.Key(account.get(), open.target());
    if (!quota.take(key, endsHere ? TunnelQuota.ACCEPTED : TunnelQuota.RELAYED, clock.millis())) {
      return Optional.of(Cause.OVER_QUOTA);
    }
    TunnelHalf next =
        endsHere
            ? new TunnelChannel(this)
            : multiplexer(any(onward)).open(key.account(), key.target(), false);
    TunnelHalf.join(
        multiplexer(from).add(open.id(), key.account()), next, () -> quota.release(key));
    if (next instanceof TunnelChannel channel) {
      channel.chargeHandshake();
      accepted.accept(from, channel);
    }
    return Optional.empty();
  }

  /** Chooses at random, so that no relay can arrange to be chosen every time. */
  static <T> T any(List<T> choices) {
    return choices.get(ThreadLocalRandom.current().nextInt(choices.size()));
  }

  /** Returns the memory for the data that a leg receives. The budget may end the tunnel. */
  PeerMemory.Holder memoryOf(TunnelMultiplexer.Leg leg, PublicKey opener) {
    return memory.open(CostOwner.validator(opener), PeerMemory.Kind.TUNNEL, () -> evict(leg));
  }

  private synchronized void evict(TunnelMultiplexer.Leg leg) {
    leg.end(Cause.BACKLOG);
  }

  private Optional<TunnelMultiplexer.Leg> leg(Neighbor neighbor, long id) {
    return Optional.ofNullable(multiplexers.get(neighbor))
        .flatMap(multiplexer -> multiplexer.leg(id));
  }

  private TunnelMultiplexer multiplexer(Neighbor neighbor) {
    return multiplexers.computeIfAbsent(neighbor, first -> new TunnelMultiplexer(this, first));
  }
}
