package org.alphadelta.consensus.engine;

import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Limits the requests, certificates and future-round messages that each peer may send within one
 * height (consensus rule 13). Counters for a connection are dropped when it closes, so they cannot
 * accumulate.
 */
final class PeerLimits {
  /** The maximum number of identical requests served per peer and round. */
  static final int MAX_ANSWERS = 4;

  /** The maximum number of polka certificates verified per peer and height. */
  static final int MAX_SHOWN = 64;

  /**
   * The maximum number of future-round messages accepted per sender and author during one round.
   * {@link VoteKeeper} keeps fewer.
   */
  static final int MAX_FUTURE_MESSAGES = 16;

  /**
   * A response sent to a peer: a block body if {@code value} is present, otherwise the response to
   * a height query.
   */
  record Served(String peer, Optional<Hash> value) implements Comparable<Served> {
    private static final Comparator<Served> ORDER =
        Comparator.comparing(Served::peer)
            .thenComparing(s -> s.value().map(Hash::bytes).orElse(Bytes.EMPTY));

    @Override
    public int compareTo(Served other) {
      return ORDER.compare(this, other);
    }
  }

  record Shown(String peer, int round, Hash value) implements Comparable<Shown> {
    private static final Comparator<Shown> ORDER =
        Comparator.comparing(Shown::peer)
            .thenComparingInt(Shown::round)
            .thenComparing(Shown::value);

    @Override
    public int compareTo(Shown other) {
      return ORDER.compare(this, other);
    }
  }

  /** The committee member that delivered a message, and the validator that signed it. */
  record Relayed(PublicKey sender, PublicKey author) implements Comparable<Relayed> {
    private static final Comparator<Relayed> ORDER =
        Comparator.comparing(Relayed::sender).thenComparing(Relayed::author);

    @Override
    public int compareTo(Relayed other) {
      return ORDER.compare(this, other);
    }
  }

  private final Committee committee;
  final SortedMap<Served, Integer> served = new TreeMap<>();
  final SortedSet<Shown> shown = new TreeSet<>();
  final SortedMap<Relayed, Integer> later = new TreeMap<>();

  PeerLimits(Committee committee) {
    this.committee = committee;
  }

  /**
   * Counts a request for a block body, and returns whether it is within the peer's limit for this
   * round.
   */
  boolean servesValue(PeerIdentity peer, Hash value) {
    return serves(new Served(peer.name(), Optional.of(value)));
  }

  /** Counts a height query, and returns whether it is within the peer's limit for this round. */
  boolean servesHeight(PeerIdentity peer) {
    return serves(new Served(peer.name(), Optional.empty()));
  }

  private boolean serves(Served answer) {
    return served.merge(answer, 1, Integer::sum) <= MAX_ANSWERS;
  }

  /**
   * Records a polka certificate from a peer. Returns false if the peer already sent one for this
   * round and value, or has reached its limit.
   */
  boolean firstShown(PeerIdentity peer, int round, Hash value) {
    long kept = shown.stream().filter(s -> s.peer().equals(peer.name())).count();
    return kept < MAX_SHOWN && shown.add(new Shown(peer.name(), round, value));
  }

  /**
   * Counts a future-round message, and returns whether its signature may be verified.
   *
   * <p>The quota is per sender and author, so a peer cannot use up another peer's quota.
   * Non-members have no quota. A lagging validator can still skip ahead, because each member sends
   * it the later round.
   */
  boolean hasRoomFor(PeerIdentity peer, PublicKey author) {
    return peer.validator()
        .filter(committee::contains)
        .map(sender -> later.merge(new Relayed(sender, author), 1, Integer::sum))
        .filter(count -> count <= MAX_FUTURE_MESSAGES)
        .isPresent();
  }

  /** Resets the per-round counters, at a new round or when this node sends a new height query. */
  void reset() {
    served.clear();
    later.clear();
  }

  /** Drops the counters of a disconnected peer. */
  void forget(String peer) {
    served.keySet().removeIf(s -> s.peer().equals(peer));
    shown.removeIf(s -> s.peer().equals(peer));
  }
}
