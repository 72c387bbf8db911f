package org.alphadelta.node.bootstrap;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * Puts one question to many peers, and remembers who owes an answer. A search reads only one answer
 * for each request, so a peer cannot cause signature checks at will. The search alone decides which
 * answers to believe.
 */
final class Poll {
  /** The last request to a peer. */
  private record Request(long tick, boolean isAnswered) {}

  private final Function<PeerConnection, PeerMessage> question;
  private final int pauseTicks;
  private final int patienceTicks;
  private final Map<PeerConnection, Request> requests = new HashMap<>();
  private long ticks;

  /**
   * Creates a poll. Its times count calls of {@link #tick}, from the last request to a peer.
   *
   * @param pauseTicks when a peer that has answered is asked again
   * @param patienceTicks when a silent peer is asked again, in case a message was lost
   */
  Poll(Function<PeerConnection, PeerMessage> question, int pauseTicks, int patienceTicks) {
    this.question = question;
    this.pauseTicks = pauseTicks;
    this.patienceTicks = patienceTicks;
  }

  /** Creates a poll that its owner repeats by itself. */
  Poll(PeerMessage question) {
    this(peer -> question, Integer.MAX_VALUE, Integer.MAX_VALUE);
  }

  /** Asks a peer now, even if it owes an answer. */
  void sendRequest(PeerConnection peer) {
    requests.put(peer, new Request(ticks, false));
    peer.send(question.apply(peer));
  }

  /** Asks those of these peers that are new or due, and forgets all other peers. */
  void tick(Set<PeerConnection> peers) {
    ticks++;
    requests.keySet().retainAll(peers);
    for (PeerConnection peer : peers) {
      Request last = requests.get(peer);
      if (last == null || ticks - last.tick() >= (last.isAnswered() ? pauseTicks : patienceTicks)) {
        sendRequest(peer);
      }
    }
  }

  /** Notes an answer, and returns whether the peer owed one. If not, it must be ignored. */
  boolean tryAcceptAnswer(PeerConnection peer) {
    boolean owed = isWaitingFor(peer);
    requests.computeIfPresent(peer, (same, last) -> new Request(last.tick(), true));
    return owed;
  }

  boolean isWaitingFor(PeerConnection peer) {
    Request last = requests.get(peer);
    return last != null && !last.isAnswered();
  }

  boolean isWaitingForAny() {
    return requests.values().stream().anyMatch(last -> !last.isAnswered());
  }

  void onPeerDisconnected(PeerConnection peer) {
    requests.remove(peer);
  }
}
