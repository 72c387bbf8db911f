package org.alphadelta.node.p2p;

import akka.actor.typed.ActorRef;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.protocol.wire.Wanted;

/** Tracks the dial attempts in progress and the exponential backoff of failed attempts. */
public final class Dialing {
  /**
   * An address to dial, and what this node will ask for there: specific chains, or help in finding
   * a genesis.
   */
  public record Attempt(ListenAddress address, Wanted wanted) {}

  private record Backoff(int failures, long notBeforeMillis) {}

  /** The connections in a row for which a peer has had no slot. */
  private record Refusals(int count, long lastMillis) {}

  /** A peer counts as full after so many refusals. One alone may be a request to reconnect. */
  static final int REFUSALS_OF_FULL_PEER = 3;

  /** Refusals are forgotten once there has been none for this long. */
  static final long REFUSALS_MILLIS = 30_000;

  static final long FIRST_BACKOFF_MILLIS = 250;
  static final long LONGEST_BACKOFF_MILLIS = 5_000;

  /**
   * The maximum number of failed dial attempts whose backoff is remembered. If the backoff of an
   * attempt is forgotten, its address is dialed again without delay.
   */
  static final int MAX_BACKOFFS = 4_096;

  /**
   * How long a socket address that led to this node is not dialed. It is tried again later, because
   * a load balancer or a floating address may lead to another node by then.
   */
  static final long OWN_MILLIS = 30_000;

  private final Map<SocketAddress, Long> ownSinceMillis = new LinkedHashMap<>();
  private final Map<Attempt, ActorRef<Peer.Command>> dialing = new LinkedHashMap<>();
  private final BoundedMap<Attempt, Backoff> backoffs = new BoundedMap<>(MAX_BACKOFFS);
  private final BoundedMap<Attempt, Integer> tries = new BoundedMap<>(MAX_BACKOFFS);

  /** A handshake does not clear these, because a full peer refuses only after it. */
  private final Map<Attempt, Refusals> refusals = new HashMap<>();

  public boolean isDue(Attempt attempt, long nowMillis) {
    return !dialing.containsKey(attempt)
        && backoffs.get(attempt).filter(b -> nowMillis < b.notBeforeMillis()).isEmpty();
  }

  public boolean isUnderWay(Attempt attempt) {
    return dialing.containsKey(attempt);
  }

  /**
   * Returns how many times this node has dialed the attempt's address for the same chains or
   * genesis. Only a limited number of counts is remembered, and a forgotten count restarts at 0.
   */
  public int countTries(Attempt attempt) {
    return tries.get(attempt).orElse(0);
  }

  public void onDialStarted(Attempt attempt, ActorRef<Peer.Command> peer) {
    tries.put(attempt, countTries(attempt) + 1);
    dialing.put(attempt, peer);
  }

  /**
   * Records that a peer's handshake has succeeded. If this node dialed the peer, clears the backoff
   * of that dial attempt and returns the attempt. Returns empty for an inbound peer.
   */
  public Optional<Attempt> onEstablished(ActorRef<Peer.Command> peer) {
    Optional<Attempt> attempt = attemptOf(peer);
    attempt.ifPresent(backoffs::remove);
    return attempt;
  }

  private Optional<Attempt> attemptOf(ActorRef<Peer.Command> peer) {
    return dialing.entrySet().stream()
        .filter(e -> e.getValue().equals(peer))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /**
   * Records that a peer has closed a connection for lack of a slot. Returns the dialed address if
   * the peer counts as full from now on.
   */
  public Optional<ListenAddress> recordSlotRefusal(ActorRef<Peer.Command> peer, long nowMillis) {
    forgetOldRefusals(nowMillis);
    Optional<Attempt> attempt = attemptOf(peer);
    attempt.ifPresent(own -> refusals.put(own, new Refusals(countRefusals(own) + 1, nowMillis)));
    return attempt.filter(own -> countRefusals(own) == REFUSALS_OF_FULL_PEER).map(Attempt::address);
  }

  /** Returns the number of addresses that keep refusing this node a slot. */
  public int countPeersWithoutFreeSlot(long nowMillis) {
    forgetOldRefusals(nowMillis);
    return (int)
        refusals.keySet().stream()
            .filter(attempt -> countRefusals(attempt) >= REFUSALS_OF_FULL_PEER)
            .map(Attempt::address)
            .distinct()
            .count();
  }

  private int countRefusals(Attempt attempt) {
    Refusals known = refusals.get(attempt);
    return known == null ? 0 : known.count();
  }

  private void forgetOldRefusals(long nowMillis) {
    refusals.values().removeIf(known -> nowMillis - known.lastMillis() >= REFUSALS_MILLIS);
  }

  /**
   * Allows the attempt that started this connection to be made again, because the connection has
   * failed, has closed or is probably dead.
   */
  public void onConnectionEnded(ActorRef<Peer.Command> peer) {
    dialing.values().remove(peer);
  }

  /** Records that this node has answered its own dial at a socket address. */
  public void recordOwnAddress(SocketAddress address, long nowMillis) {
    ownSinceMillis.put(address, nowMillis);
  }

  /** Returns the socket addresses that have recently led to this node. */
  public Set<SocketAddress> ownAddresses(long nowMillis) {
    ownSinceMillis.values().removeIf(since -> nowMillis - since >= OWN_MILLIS);
    return Set.copyOf(ownSinceMillis.keySet());
  }

  public void recordFailure(Attempt attempt, long nowMillis) {
    int failures = backoffs.get(attempt).map(last -> last.failures() + 1).orElse(0);
    forgetOldRefusals(nowMillis);
    backoffs.put(attempt, backoff(Math.max(failures, countRefusals(attempt) - 1), nowMillis));
  }

  private static Backoff backoff(int failures, long nowMillis) {
    long pause = Math.min(LONGEST_BACKOFF_MILLIS, FIRST_BACKOFF_MILLIS << Math.min(failures, 8));
    return new Backoff(failures, nowMillis + pause);
  }
}
