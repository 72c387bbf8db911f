package org.alphadelta.node.bootstrap;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * Decides when peers have had their chance to answer a poll of {@link HistorySearch}. The constants
 * define "answers in time" in docs/background/trust.md. Their unit is {@link
 * ChunkRequests#TICK_MILLIS}.
 */
final class PollClock {
  /** The shortest poll of a joining node. No peer can end it sooner. */
  static final int MIN_TICKS = 10;

  /** How long a poll waits for the configured peers to connect. */
  static final int CONNECT_TICKS = 30;

  /** How long a poll waits for a peer's next page. */
  static final int PAGE_TICKS = 50;

  /** How long a poll waits for peers whose pages add nothing to the trusted history. */
  static final int REPEAT_TICKS = 600;

  /** How long a node that keeps all blocks waits for a configured peer that may have them. */
  static final int ARCHIVE_TICKS = 150;

  private final HistorySearch.Subject subject;
  private final int minTicks;

  /** The peers that the poll waits for, with the tick of their last page. */
  private final Map<PeerConnection, Long> awaited = new HashMap<>();

  private boolean over;
  private long ticks;
  private long grownAt;

  PollClock(HistorySearch.Subject subject, int minTicks) {
    this.subject = subject;
    this.minTicks = minTicks;
  }

  GenesisPair pair() {
    return subject.pair();
  }

  /** Returns whether to wait for more than this number of configured peers before a snapshot. */
  boolean isWaitingForArchivePeer(int answered) {
    // A poll needs a peer only if the node prefers a snapshot anyway.
    return !subject.needsPeer() && answered < subject.configured() && ticks < ARCHIVE_TICKS;
  }

  boolean isOver() {
    return over;
  }

  void onRequestSent(PeerConnection peer) {
    if (ticks < CONNECT_TICKS) {
      awaited.put(peer, ticks);
    }
  }

  /** Notes a peer's page. {@code grown} says whether it has made the trusted history longer. */
  void onPageReceived(PeerConnection peer, boolean grown) {
    awaited.replace(peer, ticks);
    grownAt = grown ? ticks : grownAt;
  }

  /**
   * Advances time by one tick. Returns false if the poll is paused, because no peer is connected.
   */
  boolean tick(Collection<PeerConnection> peers, Predicate<PeerConnection> owesPage) {
    awaited
        .entrySet()
        .removeIf(one -> !owesPage.test(one.getKey()) || ticks - one.getValue() >= PAGE_TICKS);
    if (peers.isEmpty() && subject.needsPeer()) {
      return false;
    }
    ticks++;
    long connected =
        peers.stream()
            .filter(peer -> peer.standing().isConfigured())
            .map(PeerConnection::nodeKey)
            .distinct()
            .count();

    over |=
        ticks >= (connected < subject.configured() ? CONNECT_TICKS : minTicks)
            && (awaited.isEmpty() || ticks - grownAt > REPEAT_TICKS);
    return true;
  }
}
