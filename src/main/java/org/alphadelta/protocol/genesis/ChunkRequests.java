package org.alphadelta.protocol.genesis;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Schedules the download of chunks from many peers. It decides whom to ask for which chunk; the
 * caller sends the requests and verifies the responses.
 *
 * <p>Until some peer has delivered, several peers are asked for one chunk each, and more are asked
 * after each timeout. This finds an honest peer among hundreds of silent peers in seconds. After
 * that, fast peers get several requests each, and new peers are tried alongside. A peer that timed
 * out is asked again only if no fast peer is left.
 *
 * @param <P> a connection; a peer that reconnects counts as a new peer
 * @param <K> the identifier of a chunk
 */
public final class ChunkRequests<P, K> {
  /**
   * The interval between calls of {@link #tickTimeoutsAndAssignChunks}. Request timeouts are
   * measured in these calls instead of clock time, so that an overloaded node does not mistake its
   * own delay for slow peers.
   */
  public static final int TICK_MILLIS = 100;

  /**
   * The number of timer ticks ({@link #TICK_MILLIS} each) without a delivery after which a chunk
   * request times out.
   */
  public static final int PATIENCE_TICKS = 10;

  /**
   * Limits requests to peers that have not delivered a chunk yet. Once a fast peer is known, such
   * peers are asked only while fewer than this many chunk requests are pending in total.
   */
  private static final int MAX_FETCHING = 16;

  /**
   * The number of peers that are asked in parallel at the start of a download, while no peer has
   * delivered a chunk. After timeouts, more peers are asked.
   */
  private static final int FIRST_WIDTH = 8;

  private static final int MAX_WIDTH = 128;
  private static final int WIDENING = 4;

  /** A request to send to {@code peer} for the chunk {@code piece}. */
  public record Request<P, K>(P peer, K piece) {}

  private final Predicate<P> vouched;
  private final Set<K> missing;
  private final Map<P, ChunkSource<K>> sources = new LinkedHashMap<>();
  private int width = FIRST_WIDTH;
  private int turn;
  private long ticks;

  /**
   * Creates a request scheduler for downloading the missing chunks.
   *
   * @param vouched tests whether a peer probably has the chunks; such peers are asked first
   */
  public ChunkRequests(Collection<K> missing, Predicate<P> vouched) {
    this.missing = new LinkedHashSet<>(missing);
    this.vouched = vouched;
  }

  /**
   * Advances the request timeouts by one tick, and returns the chunk requests to send now. Call it
   * every {@link #TICK_MILLIS} milliseconds.
   */
  public List<Request<P, K>> tickTimeoutsAndAssignChunks(List<P> peers) {
    ticks++;
    boolean late = false;
    for (ChunkSource<K> source : sources.values()) {
      late |= source.markTimedOutIfDue(ticks);
    }
    if (late) {
      width = Math.min(MAX_WIDTH, WIDENING * width);
    }
    return assignChunksToPeers(peers);
  }

  /**
   * Returns the new chunk requests to send to these peers now. Requests that are already pending
   * are not included.
   */
  public List<Request<P, K>> assignChunksToPeers(List<P> peers) {
    long best =
        peers.stream().map(this::source).mapToLong(ChunkSource::deliveryTicks).min().orElse(0);
    List<P> fast = peers.stream().filter(p -> source(p).isFast(best)).toList();
    return fast.isEmpty() ? assignToIdlePeers(peers) : assignToFastPeers(fast, peers);
  }

  /**
   * Returns the chunk requests to send while no peer is known to be fast. Each chosen idle peer is
   * asked for one chunk, and several may be asked for the same chunk. Peers with the fewest
   * timeouts are chosen first. Peers that timed out are retried too, so that an attacker cannot
   * crowd out an honest peer by constantly opening new connections.
   */
  private List<Request<P, K>> assignToIdlePeers(List<P> peers) {
    List<Request<P, K>> requests = new ArrayList<>();
    List<K> pieces = List.copyOf(missing);
    List<P> idle =
        peers.stream()
            .filter(p -> source(p).isIdle(ticks))
            .sorted(
                Comparator.comparingInt((P p) -> source(p).timeouts())
                    .thenComparing(p -> !vouched.test(p)))
            .toList();
    int room = width - countPending();
    for (P peer : idle.subList(0, Math.max(0, Math.min(room, idle.size())))) {
      if (!pieces.isEmpty()) {
        requests.add(recordRequest(peer, pieces.get(Math.floorMod(turn++, pieces.size()))));
      }
    }
    return requests;
  }

  /**
   * Assigns each unrequested chunk to a peer that has proved fast, or else to an untried peer. Fast
   * peers with spare capacity are also asked for the chunks that other peers have not delivered
   * yet.
   */
  private List<Request<P, K>> assignToFastPeers(List<P> fast, List<P> peers) {
    List<Request<P, K>> requests = new ArrayList<>();
    Iterator<K> open =
        missing.stream()
            .filter(piece -> sources.values().stream().noneMatch(s -> s.isFetching(piece)))
            .iterator();
    Optional<P> next = findLeastBusyPeer(fast).or(() -> findUntriedPeer(peers));
    while (next.isPresent() && open.hasNext()) {
      requests.add(recordRequest(next.get(), open.next()));
      next = findLeastBusyPeer(fast).or(() -> findUntriedPeer(peers));
    }
    Iterator<K> unsure =
        missing.stream()
            .filter(piece -> fast.stream().noneMatch(p -> source(p).isFetching(piece)))
            .iterator();
    next = findLeastBusyPeer(fast);
    while (next.isPresent() && unsure.hasNext()) {
      requests.add(recordRequest(next.get(), unsure.next()));
      next = findLeastBusyPeer(fast);
    }
    return requests;
  }

  private Optional<P> findLeastBusyPeer(List<P> fast) {
    return fast.stream()
        .filter(p -> source(p).hasRoom())
        .min(Comparator.comparingInt(p -> source(p).countPending()));
  }

  private Optional<P> findUntriedPeer(List<P> peers) {
    if (countPending() >= MAX_FETCHING) {
      return Optional.empty();
    }
    Stream<P> untried =
        peers.stream().filter(p -> source(p).isIdle(ticks) && source(p).timeouts() == 0);
    return untried.min(Comparator.comparing(p -> !vouched.test(p)));
  }

  private int countPending() {
    return sources.values().stream().mapToInt(ChunkSource::countPending).sum();
  }

  private Request<P, K> recordRequest(P peer, K piece) {
    source(peer).recordRequest(piece, ticks);
    return new Request<>(peer, piece);
  }

  private ChunkSource<K> source(P peer) {
    return sources.computeIfAbsent(peer, p -> new ChunkSource<>());
  }

  /** Returns whether this peer has an unanswered request for the chunk, even one that timed out. */
  public boolean hasUnansweredRequest(P from, K piece) {
    ChunkSource<K> source = sources.get(from);
    return source != null && source.hasUnansweredRequest(piece);
  }

  /** Records that the peer does not have the chunk yet. */
  public void onChunkUnavailable(P from, K piece) {
    source(from).onChunkUnavailable(piece, ticks);
  }

  /**
   * Records that the peer delivered a verified chunk. Returns whether the chunk was still missing.
   */
  public boolean recordDelivery(P from, K piece) {
    source(from).recordDelivery(piece, ticks);
    return missing.remove(piece);
  }

  /** Marks a chunk as missing again because its stored copy is damaged. */
  public void markMissing(K piece) {
    missing.add(piece);
  }

  /** Drops the state of a peer that disconnected or must not be asked again. */
  public void forget(P connection) {
    sources.remove(connection);
  }

  /** Returns whether every chunk has arrived. */
  public boolean isComplete() {
    return missing.isEmpty();
  }
}
