package org.alphadelta.actor.genesis;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.wire.StateMessage;

/**
 * Finds and downloads a state snapshot from which a new node can start. It asks peers for their
 * snapshots and picks the newest one with valid commit certificates.
 *
 * <p>If the download stalls, for example because peers have moved on to a newer snapshot, the
 * search restarts and reuses unchanged chunks. A peer whose snapshot stalled gets a lower priority,
 * because anyone can offer a snapshot and then withhold its data. So does a peer that connected
 * after a stall, because it may be the same peer with a new key.
 */
final class SnapshotSearch {
  /**
   * The number of timer ticks to wait for a better snapshot offer after a peer has made the first
   * offer.
   */
  private static final int CHOICE_TICKS = 10;

  private static final int OFFER_TIMEOUT_TICKS = 50;

  /** A download that makes little progress for this many ticks is abandoned. */
  private static final int STALLED_TICKS = 2 * StateDownload.PERIOD_TICKS;

  /**
   * The number of ticks to wait for snapshot offers after the search has restarted. It is long,
   * because on a slow connection the offers queue behind chunks that were requested earlier.
   */
  private static final int BEHIND_CHUNKS_TICKS = 1_200;

  private static final int MAX_DOUBLINGS = 5;

  private final NodeEnvironment environment;
  private final SnapshotFiles files;
  private final GenesisPair pair;
  private final boolean needsPeers;
  private final Set<PeerConnection> unanswered = new HashSet<>();
  private final Map<PublicKey, Integer> givenUp = new HashMap<>();

  /** For each connection, the number of snapshots that were abandoned before it opened. */
  private final Map<PeerConnection, Integer> openedAfter = new HashMap<>();

  private int abandoned;
  private Optional<Offer> best = Optional.empty();
  private List<StateDownload> downloads = List.of();

  /**
   * The downloads of the last abandoned snapshot. If the next snapshot contains the same state
   * tree, that tree's download is reused, because it remembers which peers were slow.
   */
  private List<StateDownload> earlier = List.of();

  /**
   * Whether the search has chosen a snapshot to download. An empty {@link #downloads} list does not
   * imply the opposite, because a snapshot of an empty state needs no download.
   */
  private boolean chosen;

  private int ticks;
  private long arrived;

  private record Offer(PairSnapshot snapshot, PublicKey from, int distrust) {
    long height() {
      return snapshot.alpha().header().height();
    }
  }

  /**
   * Creates a search. If {@code needsPeers} is true, its timeouts do not run while no peer is
   * connected.
   */
  SnapshotSearch(NodeEnvironment environment, GenesisPair pair, boolean needsPeers) {
    this.needsPeers = needsPeers;
    this.environment = environment;
    this.files = new SnapshotFiles(environment.disk(), environment.home());
    this.pair = pair;
  }

  void ask(Collection<PeerConnection> peers) {
    unanswered.addAll(peers);
    peers.forEach(peer -> openedAfter.putIfAbsent(peer, abandoned));
    peers.forEach(peer -> peer.send(new StateMessage.SnapshotRequest(pair.id())));
  }

  /**
   * Handles a peer's reply that describes the state snapshot that it can serve. Returns the reason
   * if the reply is invalid and the peer should be dropped. Only one reply is read per request.
   */
  Optional<Rejection> offered(PeerConnection from, Bytes content) {
    if (!unanswered.remove(from) || content.isEmpty() || chosen) {
      return Optional.empty();
    }
    return switch (PairSnapshot.CODEC.decode(content)) {
      case Decoded.Malformed<PairSnapshot>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<PairSnapshot>(PairSnapshot snapshot) -> {
        Optional<Rejection> wrong =
            snapshot.check(pair.id(), pair.committee(), environment.verifier());
        int distrust = openedAfter.getOrDefault(from, 0) + givenUp.getOrDefault(from.nodeKey(), 0);
        Offer offer = new Offer(snapshot, from.nodeKey(), distrust);
        if (wrong.isEmpty() && best.filter(other -> !isBetter(offer, other)).isEmpty()) {
          best = Optional.of(offer);
          ticks = Math.clamp(ticks, OFFER_TIMEOUT_TICKS - CHOICE_TICKS, OFFER_TIMEOUT_TICKS);
        }
        yield wrong;
      }
    };
  }

  private static boolean isBetter(Offer one, Offer other) {
    return Comparator.comparingInt((Offer offer) -> -offer.distrust())
            .thenComparingLong(Offer::height)
            .compare(one, other)
        > 0;
  }

  /**
   * Advances time by one tick. Returns whether the search has ended, with or without a snapshot.
   */
  boolean tick(Collection<PeerConnection> peers) {
    if (peers.isEmpty() && needsPeers) {
      // Keep waiting, because a chain that has started from its genesis never searches again.
      return false;
    }
    ticks++;
    if (!chosen) {
      boolean late = best.isEmpty() && !givenUp.isEmpty() && !unanswered.isEmpty();
      return ticks >= (late ? BEHIND_CHUNKS_TICKS : OFFER_TIMEOUT_TICKS) && !isFound();
    }
    downloads.forEach(download -> download.tick(peers));
    long now = arrived();
    if (now - arrived >= StateDownload.LITTLE_BYTES) {
      arrived = now;
      ticks = 0;
    } else if (ticks >= stallTimeout(now > arrived) && !hasAll()) {
      abandon(peers);
    }
    return isComplete(peers);
  }

  private void abandon(Collection<PeerConnection> peers) {
    earlier = downloads;
    abandoned++;
    best.ifPresent(offer -> givenUp.merge(offer.from(), 1, Integer::sum));
    best = Optional.empty();
    downloads = List.of();
    chosen = false;
    ticks = 0;
    ask(peers);
  }

  /**
   * Returns the number of ticks after which a slow snapshot download is abandoned. If some data is
   * still arriving ({@code moves}), the timeout doubles for each earlier abandoned snapshot from
   * the same peer, because this node's own connection may be the bottleneck.
   */
  private int stallTimeout(boolean moves) {
    int before = best.map(offer -> givenUp.getOrDefault(offer.from(), 0)).orElse(0);
    return moves ? STALLED_TICKS << Math.min(before, MAX_DOUBLINGS) : STALLED_TICKS;
  }

  private boolean isFound() {
    best.ifPresent(
        offer ->
            downloads =
                offer
                    .snapshot()
                    .trees()
                    .map(
                        tree ->
                            download(tree).orElseGet(() -> new StateDownload(files.trees(), tree)))
                    .toList());
    ticks = 0;
    arrived = arrived();
    chosen = best.isPresent();
    return chosen;
  }

  private long arrived() {
    return downloads.stream().mapToLong(StateDownload::arrived).sum();
  }

  Optional<StateDownload> download(Hash tree) {
    return Stream.concat(downloads.stream(), earlier.stream())
        .filter(one -> one.isOf(tree))
        .findFirst();
  }

  private boolean isComplete(Collection<PeerConnection> peers) {
    if (!hasAll()) {
      return false;
    }
    // Chunks from an earlier download were only checked by file name, so read them now.
    for (StateDownload download : downloads) {
      for (StatePart part : download.complete().orElseThrow().parts()) {
        if (download.stored(part).flatMap(chunk -> download.mismatch(part, chunk)).isPresent()) {
          abandon(peers);
          return false;
        }
      }
    }
    boolean complete = hasAll();
    if (complete) {
      files.beginWith(pair.id(), best.orElseThrow().snapshot());
    }
    return complete;
  }

  private boolean hasAll() {
    return chosen && downloads.stream().allMatch(one -> one.complete().isPresent());
  }

  /**
   * Handles a state tree's outline (its list of chunks) or one of its chunks. Returns the reason if
   * it is invalid and the peer should be dropped.
   */
  Optional<Rejection> take(
      PeerConnection from, Hash tree, StateAnswer answer, Collection<PeerConnection> peers) {
    return download(tree).flatMap(download -> download.take(from, answer, peers));
  }

  void closed(PeerConnection connection) {
    unanswered.remove(connection);
    openedAfter.remove(connection);
    Stream.concat(downloads.stream(), earlier.stream()).forEach(one -> one.closed(connection));
  }
}
