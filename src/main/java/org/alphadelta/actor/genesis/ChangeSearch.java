package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.ledger.BlockPin;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.ledger.sync.ChangePage;
import org.alphadelta.log.LogCode;
import org.alphadelta.wire.StateMessage;

/**
 * Collects the validator changes of one chain from all peers of a joining node, page by page.
 *
 * <p>A peer can withhold changes, so snapshots are judged by the changes of all peers together. One
 * honest peer thus exposes a snapshot that was signed by keys that have left. If the changes of the
 * peers do not form one history, old keys have signed a second one. Only a pinned block can tell
 * which is true: with a pin, the changes of a peer count only if they lead to it.
 */
final class ChangeSearch {
  /** The most changes that are read from one peer: one an hour for more than ten years. */
  static final int MAX_CHANGES = 100_000;

  private final ChainTrust genesis;
  private final Optional<BlockPin> pin;
  private final Map<PeerConnection, Reading> readings = new HashMap<>();

  /** Every verified change by its block hash, so that all peers share one copy. */
  private final Map<Hash, CommitteeChange> verified = new HashMap<>();

  /** The changes of all peers that count, by height. */
  private final NavigableMap<Long, CommitteeChange> merged = new TreeMap<>();

  /** Follows {@link #merged}. It is empty while those changes do not form one history. */
  private Optional<ChainTrust> trust;

  /** Whether two peers have proven different changes at one height. */
  private boolean forked;

  /** What one peer has proven so far, and how many changes it claims to have. */
  private static final class Reading {
    ChainTrust trust;
    int claimed;
    boolean asked;

    Reading(ChainTrust trust) {
      this.trust = trust;
    }

    int count() {
      return trust.changes().size();
    }
  }

  ChangeSearch(ChainTrust genesis, Optional<BlockPin> pin) {
    this.genesis = genesis;
    this.pin = pin;
    this.trust = Optional.of(genesis).filter(this::leadsToPin);
  }

  /** Returns the history, unless peers contradict each other or none has led to the pin yet. */
  Optional<ChainTrust> trust() {
    return trust;
  }

  /** Returns the changes of {@link #trust} up to a height, oldest first. */
  List<CommitteeChange> upTo(long height) {
    return List.copyOf(merged.headMap(height, true).values());
  }

  /** Notes how many changes a peer claims to have, and asks for those that it has not shown. */
  void claimed(PeerConnection from, int count) {
    Reading reading = readings.computeIfAbsent(from, peer -> new Reading(genesis));
    reading.claimed = Math.min(count, MAX_CHANGES);
    ask(from, reading);
  }

  /** Returns whether a peer owes a page. */
  boolean awaits(PeerConnection peer) {
    Reading reading = readings.get(peer);
    return reading != null && reading.asked;
  }

  /** Returns whether the history includes all that this peer has shown. */
  boolean counts(PeerConnection peer) {
    Reading reading = readings.get(peer);
    return reading != null && !reading.asked && leadsToPin(reading.trust);
  }

  /**
   * Handles a page that the peer {@linkplain #awaits owes}. Returns the reason to drop the peer.
   */
  Optional<Rejection> take(PeerConnection from, Bytes content) {
    Reading reading = readings.get(from);
    if (reading == null || !reading.asked) {
      return Optional.empty();
    }
    return switch (ChangePage.CODEC.decode(content)) {
      case Decoded.Malformed<ChangePage>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<ChangePage>(ChangePage page) -> take(from, reading, page.changes());
    };
  }

  private Optional<Rejection> take(
      PeerConnection from, Reading reading, List<CommitteeChange> page) {
    int first = reading.count() - reading.count() % ChangePage.SIZE;
    if (page.size() < Math.min(ChangePage.SIZE, reading.claimed - first)) {
      // Short pages would let a peer delay the search once for each change.
      return Optional.of(
          Rejection.of("changes-withheld", "The peer lacks validator changes that it claimed."));
    }
    List<CommitteeChange> added =
        page.stream()
            .skip(reading.count() % ChangePage.SIZE)
            .map(change -> verified.getOrDefault(change.header().hash(), change))
            .toList();
    return reading
        .trust
        .follow(added)
        .check(
            longer -> {
              added.forEach(change -> verified.put(change.header().hash(), change));
              reading.trust = longer;
              reading.asked = false;
              ask(from, reading);
              if (!reading.asked) {
                merge(from, longer);
              }
              return Optional.empty();
            });
  }

  private void ask(PeerConnection peer, Reading reading) {
    if (!reading.asked && reading.count() < reading.claimed) {
      reading.asked = true;
      peer.send(
          new StateMessage.ChangesRequest(genesis.chain(), reading.count() / ChangePage.SIZE));
    }
  }

  private void merge(PeerConnection from, ChainTrust shown) {
    if (!leadsToPin(shown)) {
      LogCode.GENESIS_PIN_MISSING.log(
          "the validator changes of {} from {} do not lead to the pinned block",
          genesis.chain(),
          from.address());
      return;
    }
    int before = merged.size();
    for (Hash block : shown.changes().values()) {
      CommitteeChange change = Objects.requireNonNull(verified.get(block));
      forked |= !merged.computeIfAbsent(change.header().height(), at -> change).equals(change);
    }
    if (forked) {
      trust = Optional.empty();
    } else if (merged.size() == shown.changes().size()) {
      trust = Optional.of(shown);
    } else if (merged.size() > before) {
      trust =
          genesis.follow(new ArrayList<>(merged.values()))
                  instanceof ChainTrust.Followed.Proven(ChainTrust all)
              ? Optional.of(all)
              : Optional.empty();
    }
  }

  /** Returns whether the peers have proven changes that do not form one history. */
  boolean isContradicted() {
    return trust.isEmpty() && !merged.isEmpty();
  }

  private boolean leadsToPin(ChainTrust shown) {
    return pin.flatMap(block -> block.checkChanges(shown)).isEmpty();
  }

  void closed(PeerConnection connection) {
    readings.remove(connection);
  }
}
