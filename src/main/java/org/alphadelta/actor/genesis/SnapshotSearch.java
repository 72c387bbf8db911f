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
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.wire.StateMessage;

/**
 * The search for a snapshot to begin with: asks peers for theirs, takes the newest that is
 * certified, and downloads its trees. When hardly anything more of them comes, because there are
 * newer ones, it begins anew; chunks that did not change are kept. Anybody can make a snapshot of
 * the newest blocks and send none of its state, so that a peer whose last one was given up comes
 * after the others.
 */
final class SnapshotSearch {
  /** How long to wait for better offers after the first, and for any at all. */
  private static final int CHOICE_TICKS = 10;

  private static final int PATIENCE_TICKS = 50;

  /** A download of which little has arrived for so long is given up. */
  private static final int STALLED_TICKS = 2 * StateDownload.PERIOD_TICKS;

  /** On a slow link an offer comes after the chunks that were asked for before it. */
  private static final int BEHIND_CHUNKS_TICKS = 1_200;

  private static final int MOST_DOUBLINGS = 5;

  private final NodeEnvironment environment;
  private final SnapshotFiles files;
  private final GenesisPair pair;
  private final boolean needsPeers;
  private final Set<PeerConnection> unanswered = new HashSet<>();
  private final Map<PublicKey, Integer> givenUp = new HashMap<>();
  private Optional<Offer> best = Optional.empty();
  private List<StateDownload> downloads = List.of();

  /** Of the snapshot given up last: they know who was slow, and may get their turn again. */
  private List<StateDownload> earlier = List.of();

  /** Whether the best offer is taken; one of empty trees has no downloads. */
  private boolean chosen;

  private int ticks;
  private long arrived;

  private record Offer(PairSnapshot snapshot, PublicKey from) {
    long height() {
      return snapshot.alpha().header().height();
    }
  }

  /** {@code needsPeers}: whether time stands still while there is none. */
  SnapshotSearch(NodeEnvironment environment, GenesisPair pair, boolean needsPeers) {
    this.needsPeers = needsPeers;
    this.environment = environment;
    this.files = new SnapshotFiles(environment.disk(), environment.home());
    this.pair = pair;
  }

  void ask(Collection<PeerConnection> peers) {
    unanswered.addAll(peers);
    peers.forEach(peer -> peer.send(new StateMessage.SnapshotRequest(pair.id())));
  }

  /** A peer's snapshot; returns why the peer is not to be asked again, if so. */
  Optional<Rejection> offered(PeerConnection from, Bytes content) {
    unanswered.remove(from);
    if (content.isEmpty() || chosen) {
      return Optional.empty();
    }
    return switch (PairSnapshot.CODEC.decode(content)) {
      case Decoded.Malformed<PairSnapshot>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<PairSnapshot>(PairSnapshot snapshot) -> {
        Optional<Rejection> wrong =
            snapshot.check(pair.id(), pair.committee(), environment.verifier());
        Offer offer = new Offer(snapshot, from.nodeKey());
        if (wrong.isEmpty() && best.filter(other -> !isBetter(offer, other)).isEmpty()) {
          best = Optional.of(offer);
          ticks = Math.clamp(ticks, PATIENCE_TICKS - CHOICE_TICKS, PATIENCE_TICKS);
        }
        yield wrong;
      }
    };
  }

  private boolean isBetter(Offer one, Offer other) {
    return Comparator.comparingInt((Offer offer) -> -givenUp.getOrDefault(offer.from(), 0))
            .thenComparingLong(Offer::height)
            .compare(one, other)
        > 0;
  }

  /** Advances time; returns whether the search has ended, with or without a snapshot. */
  boolean tick(Collection<PeerConnection> peers) {
    if (peers.isEmpty() && needsPeers) {
      // Nobody was asked, and a chain that has begun with its genesis never searches again.
      return false;
    }
    ticks++;
    if (!chosen) {
      boolean late = best.isEmpty() && !givenUp.isEmpty() && !unanswered.isEmpty();
      return ticks >= (late ? BEHIND_CHUNKS_TICKS : PATIENCE_TICKS) && !isFound();
    }
    downloads.forEach(download -> download.tick(peers));
    long now = arrived();
    if (now - arrived >= StateDownload.LITTLE_BYTES) {
      arrived = now;
      ticks = 0;
    } else if (ticks >= patience(now > arrived) && !hasAll()) {
      earlier = downloads;
      best.ifPresent(offer -> givenUp.merge(offer.from(), 1, Integer::sum));
      best = Optional.empty();
      downloads = List.of();
      chosen = false;
      ticks = 0;
      ask(peers);
    }
    return isComplete();
  }

  /** Whoever is chosen again has no better rival: the link itself may be slow. */
  private int patience(boolean moves) {
    int before = best.map(offer -> givenUp.getOrDefault(offer.from(), 0)).orElse(0);
    return moves ? STALLED_TICKS << Math.min(before, MOST_DOUBLINGS) : STALLED_TICKS;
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

  private Optional<StateDownload> download(Hash tree) {
    return Stream.concat(downloads.stream(), earlier.stream())
        .filter(one -> one.isOf(tree))
        .findFirst();
  }

  private boolean isComplete() {
    if (!hasAll()) {
      return false;
    }
    // Of an earlier download only the names were looked at.
    downloads.forEach(
        one -> files.trees().unreadable(one.complete().orElseThrow()).forEach(one::lost));
    boolean complete = hasAll();
    if (complete) {
      files.beginWith(pair.id(), best.orElseThrow().snapshot());
    }
    return complete;
  }

  private boolean hasAll() {
    return chosen && downloads.stream().allMatch(one -> one.complete().isPresent());
  }

  /** A part of a tree of the snapshot; returns why the peer is not to be asked again, if so. */
  Optional<Rejection> take(
      PeerConnection from, Hash tree, StateMessage answer, Collection<PeerConnection> peers) {
    return download(tree).flatMap(download -> download.take(from, answer, peers));
  }

  void closed(PeerConnection connection) {
    unanswered.remove(connection);
    Stream.concat(downloads.stream(), earlier.stream()).forEach(one -> one.closed(connection));
  }
}
