package org.alphadelta.actor.peer;

import akka.actor.typed.ActorRef;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.wire.ListenAddress;
import org.alphadelta.wire.Wanted;

/** Tracks the dial attempts in progress and the exponential backoff of failed attempts. */
final class Dialing {
  /** An address and the chain pair or genesis for which it is dialed. */
  record Attempt(ListenAddress address, Wanted wanted) {}

  private record Backoff(int failures, long notBeforeMillis) {}

  static final long FIRST_BACKOFF_MILLIS = 250;
  static final long LONGEST_BACKOFF_MILLIS = 5_000;

  /** The maximum number of remembered failures. An evicted attempt is retried without backoff. */
  static final int MAX_BACKOFFS = 4_096;

  private final Map<Attempt, ActorRef<Peer.Command>> dialing = new LinkedHashMap<>();
  private final BoundedMap<Attempt, Backoff> backoffs = new BoundedMap<>(MAX_BACKOFFS);
  private final BoundedMap<Attempt, Integer> tries = new BoundedMap<>(MAX_BACKOFFS);

  boolean isDue(Attempt attempt, long nowMillis) {
    return !dialing.containsKey(attempt)
        && backoffs.get(attempt).filter(b -> nowMillis < b.notBeforeMillis()).isEmpty();
  }

  boolean isUnderWay(Attempt attempt) {
    return dialing.containsKey(attempt);
  }

  /** Returns how often this attempt has been made, as far as it is remembered. */
  int tries(Attempt attempt) {
    return tries.get(attempt).orElse(0);
  }

  void started(Attempt attempt, ActorRef<Peer.Command> peer) {
    tries.put(attempt, tries(attempt) + 1);
    dialing.put(attempt, peer);
  }

  /**
   * Resets the backoff of the attempt that created this peer and returns the attempt. Returns empty
   * for an inbound peer.
   */
  Optional<Attempt> established(ActorRef<Peer.Command> peer) {
    Optional<Attempt> attempt =
        dialing.entrySet().stream()
            .filter(e -> e.getValue().equals(peer))
            .map(Map.Entry::getKey)
            .findFirst();
    attempt.ifPresent(backoffs::remove);
    return attempt;
  }

  /** Records that the attempt's connection has closed. */
  void ended(Attempt attempt) {
    dialing.remove(attempt);
  }

  void failed(Attempt attempt, long nowMillis) {
    int failures = backoffs.get(attempt).map(last -> last.failures() + 1).orElse(0);
    backoffs.put(attempt, backoff(failures, nowMillis));
  }

  private static Backoff backoff(int failures, long nowMillis) {
    long pause = Math.min(LONGEST_BACKOFF_MILLIS, FIRST_BACKOFF_MILLIS << Math.min(failures, 8));
    return new Backoff(failures, nowMillis + pause);
  }
}
