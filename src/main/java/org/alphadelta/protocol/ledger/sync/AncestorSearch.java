package org.alphadelta.protocol.ledger.sync;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;

/**
 * Asks peers for an {@link AncestorProof}, to learn the hash of one block below a checkpoint. Not
 * thread-safe.
 *
 * <p>Two peers are asked first: the one that supplied the last proof, and the next one in
 * round-robin order. A peer can thus stay in the lead only by being the fastest. If both lack the
 * proof, or after {@link #HEDGE_MILLIS}, all other peers are asked. Nobody waits for a peer that
 * has failed to supply its last proof.
 *
 * @param <P> a connection; a peer that reconnects counts as a new peer
 */
public final class AncestorSearch<P> {
  static final long HEDGE_MILLIS = 250;

  /** The time after which a peer that has not responded may be asked again. */
  static final long ANSWER_MILLIS = 10_000;

  /** The time after which a peer that lacked a proof may be asked again. */
  static final long REST_MILLIS = 1_000;

  private static final int ASKED_FIRST = 2;

  public record Ask<P>(P peer, AncestorQuery query) {}

  /**
   * A peer's latest request.
   *
   * @param lacked whether the peer has responded without a proof
   * @param hasFailed whether this request or the one before has brought no proof
   */
  private record Request(AncestorQuery query, long sentMillis, boolean lacked, boolean hasFailed) {
    boolean isOver(long nowMillis) {
      return nowMillis - sentMillis >= (lacked ? REST_MILLIS : ANSWER_MILLIS);
    }
  }

  private final ChainId chain;

  /** The peers in the order in which they are asked. */
  private final SequencedSet<P> queue = new LinkedHashSet<>();

  private final Map<P, Request> requests = new LinkedHashMap<>();
  private Optional<AncestorQuery> goal = Optional.empty();
  private Optional<Hash> proven = Optional.empty();

  /** When the first peers were asked for the goal. */
  private Optional<Long> askedMillis = Optional.empty();

  public AncestorSearch(ChainId chain) {
    this.chain = chain;
  }

  /**
   * Returns the hash of the checkpoint's ancestor at a height, if it is proven. The question
   * replaces any other as the goal of {@link #takeDueRequests}.
   *
   * @param height from 1 to the checkpoint's height
   */
  public Optional<Hash> findHashOrSetGoal(long height, BlockId checkpoint) {
    if (height == checkpoint.height()) {
      clear();
      return Optional.of(checkpoint.hash());
    }
    Optional<AncestorQuery> query = Optional.of(new AncestorQuery(chain, height, checkpoint));
    if (!query.equals(goal)) {
      clear();
      goal = query;
    }
    return proven;
  }

  public void clear() {
    goal = Optional.empty();
    proven = Optional.empty();
    askedMillis = Optional.empty();
  }

  /** Returns the requests to send now. Call it periodically and after each response. */
  public List<Ask<P>> takeDueRequests(Collection<P> peers, long nowMillis) {
    if (goal.isEmpty() || proven.isPresent() || isAwaitingFirstAskedPeers(nowMillis)) {
      return List.of();
    }
    AncestorQuery query = goal.get();
    queue.addAll(peers);
    List<P> chosen =
        queue.stream()
            .filter(peer -> peers.contains(peer) && isIdle(peer, nowMillis))
            .limit(askedMillis.isEmpty() ? ASKED_FIRST : Long.MAX_VALUE)
            .toList();
    for (P peer : chosen) {
      queue.addLast(peer);
      requests.put(peer, new Request(query, nowMillis, false, requests.containsKey(peer)));
      askedMillis = askedMillis.or(() -> Optional.of(nowMillis));
    }
    return chosen.stream().map(peer -> new Ask<>(peer, query)).toList();
  }

  private boolean isAwaitingFirstAskedPeers(long nowMillis) {
    return askedMillis.filter(first -> nowMillis - first < HEDGE_MILLIS).isPresent()
        && requests.values().stream().anyMatch(one -> !one.hasFailed() && isGoal(one.query()));
  }

  private boolean isGoal(AncestorQuery query) {
    return goal.equals(Optional.of(query));
  }

  private boolean isIdle(P peer, long nowMillis) {
    Request request = requests.get(peer);
    return request == null || request.isOver(nowMillis);
  }

  /**
   * Handles a response, and returns the reason to drop its sender. A peer may lack the proof: it
   * may have pruned the block, or the checkpoint may be forged. A response that this search has not
   * requested is ignored.
   */
  public Optional<Rejection> onResponse(
      P from, AncestorQuery query, Optional<AncestorProof> proof) {
    Request request = requests.get(from);
    if (request == null || !request.query().equals(query)) {
      return Optional.empty();
    }
    Optional<Rejection> wrong = proof.flatMap(query::check);
    if (proof.isEmpty() || wrong.isPresent()) {
      requests.put(from, new Request(query, request.sentMillis(), true, true));
      return wrong;
    }
    requests.remove(from);
    if (isGoal(query) && proven.isEmpty()) {
      proven = Optional.of(proof.get().ancestor().hash());
      queue.addFirst(from);
    }
    return Optional.empty();
  }

  public void onPeerLeft(P peer) {
    queue.remove(peer);
    requests.remove(peer);
  }
}
