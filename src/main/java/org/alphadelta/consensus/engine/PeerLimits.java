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
   * The maximum number of future-round messages from one signer that one peer may deliver during a
   * round. Of these, {@link VoteKeeper} stores only the votes of the highest few rounds.
   */
  static final int MAX_FUTURE_MESSAGES = 16;

  /**
   * The key for counting the responses sent to a peer. {@code value} is the hash of the requested
   * block, or empty if the peer asked for the votes of the height.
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

  /**
   * The key for counting future-round messages: the committee member that delivered a message, and
   * the validator that signed it.
   */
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

  /**
   * Counts a peer's request for this height's votes, and returns whether the request is within the
   * peer's limit for this round.
   */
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
   * Counts a message for a future round against its quota, and returns whether the message may be
   * processed.
   *
   * <p>There is one quota for each combination of delivering peer and signer, so a peer cannot use
   * up another peer's quota. Future-round messages from peers outside the committee are always
   * refused. A lagging validator can still skip to a later round, because each committee member
   * sends its votes directly.
   */
  boolean hasRoomFor(PeerIdentity peer, PublicKey author) {
    return peer.validator()
        .filter(committee::contains)
        .map(sender -> later.merge(new Relayed(sender, author), 1, Integer::sum))
        .filter(count -> count <= MAX_FUTURE_MESSAGES)
        .isPresent();
  }

  /**
   * Resets each peer's counts of answered requests and future-round messages. This is called at a
   * new round, and when this node asks its peers for their votes.
   */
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
