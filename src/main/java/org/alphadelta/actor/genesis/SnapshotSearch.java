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
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.SplitProof;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.wire.StateMessage;

/**
 * Finds and downloads a state snapshot from which a new node can start. It asks peers for their
 * snapshots and picks the newest one with valid commit certificates. A peer's validator changes are
 * read before its snapshot, and every snapshot must fit the changes of all peers ({@link
 * ChangeSearch}). The search does not end while those contradict each other or the pinned blocks.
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

  private final ChangeSearch alpha;
  private final ChangeSearch delta;

  /**
   * The peers whose validator changes must be read before a snapshot is chosen, with the ticks
   * since their last page. Only peers that answered in time are among them.
   */
  private final Map<PeerConnection, Integer> proving = new HashMap<>();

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

  /** Whether validator changes that arrived after the best offer have refuted it. */
  private boolean outdated;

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
    this.alpha = changesOf(pair.id().chain(ChainKind.ALPHA));
    this.delta = changesOf(pair.id().chain(ChainKind.DELTA));
  }

  private ChangeSearch changesOf(ChainId chain) {
    return new ChangeSearch(
        new ChainTrust(chain, pair.committee(), environment.verifier()),
        environment.pins().block(chain));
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
  Optional<Rejection> offered(PeerConnection from, StateMessage.SnapshotResponse response) {
    if (!unanswered.remove(from)) {
      return Optional.empty();
    }
    alpha.claimed(from, response.alphaChanges());
    delta.claimed(from, response.deltaChanges());
    if (owesChanges(from)) {
      // The snapshot is requested again afterwards, so that no unverified snapshot is kept.
      if (!chosen && ticks < OFFER_TIMEOUT_TICKS) {
        proving.putIfAbsent(from, 0);
      }
      return Optional.empty();
    }
    proving.remove(from);
    Bytes content = response.content();
    if (content.isEmpty()
        || chosen
        || !hasHistory()
        || !alpha.counts(from)
        || !delta.counts(from)) {
      return Optional.empty();
    }
    return switch (PairSnapshot.CODEC.decode(content)) {
      case Decoded.Malformed<PairSnapshot>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<PairSnapshot>(PairSnapshot snapshot) -> {
        Optional<Rejection> wrong = check(snapshot);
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

  /** Handles a page of validator changes. Returns the reason if the peer should be dropped. */
  Optional<Rejection> take(PeerConnection from, StateMessage.ChangesResponse page) {
    ChangeSearch changes = page.chain().kind() == ChainKind.ALPHA ? alpha : delta;
    if (!changes.awaits(from)) {
      return Optional.empty();
    }
    Optional<Rejection> wrong = changes.take(from, page.content());
    proving.replace(from, 0);
    if (!changes.awaits(from)) {
      outdated |=
          best.filter(offer -> !hasHistory() || check(offer.snapshot()).isPresent()).isPresent();
    }
    if (wrong.isEmpty() && !owesChanges(from)) {
      ask(List.of(from));
    }
    return wrong;
  }

  private boolean owesChanges(PeerConnection peer) {
    return alpha.awaits(peer) || delta.awaits(peer);
  }

  private boolean hasHistory() {
    return alpha.trust().isPresent() && delta.trust().isPresent();
  }

  private Optional<Rejection> check(PairSnapshot snapshot) {
    return snapshot
        .check(alpha.trust().orElseThrow(), delta.trust().orElseThrow())
        .or(() -> checkPinned(snapshot.alpha()))
        .or(() -> checkPinned(snapshot.delta()));
  }

  /**
   * A snapshot below the pinned block may pass. The ledger then checks the pin when it gets there.
   */
  private Optional<Rejection> checkPinned(StateSnapshot snapshot) {
    return environment
        .pins()
        .block(snapshot.header().chain())
        .flatMap(
            pin -> pin.checkHeader(snapshot.header(), snapshot.split().map(SplitProof::header)));
  }

  private void explainWait() {
    if (alpha.isContradicted() || delta.isContradicted()) {
      LogCode.GENESIS_HISTORIES_DIFFER.log(
          "peers prove contradicting validator changes of {}, so old keys have signed a false"
              + " history; run 'adn genesis pin' against a node that you trust, and restart with"
              + " that pin file",
          pair.id());
    } else {
      LogCode.GENESIS_PIN_MISSING.log(
          "waiting for a peer whose validator changes lead to the pinned blocks of {}", pair.id());
    }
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
    if (outdated) {
      abandon(peers);
    }
    ticks++;
    proving.replaceAll((peer, silent) -> silent + 1);
    proving.values().removeIf(silent -> silent > OFFER_TIMEOUT_TICKS);
    if (!proving.isEmpty()) {
      return false;
    }
    if (!hasHistory()) {
      if (ticks >= OFFER_TIMEOUT_TICKS) {
        explainWait();
        ticks = 0;
        ask(peers.stream().filter(peer -> !unanswered.contains(peer)).toList());
      }
      return false;
    }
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
    outdated = false;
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
      PairSnapshot snapshot = best.orElseThrow().snapshot();
      keepChanges(alpha, snapshot.alpha().header());
      keepChanges(delta, snapshot.delta().header());
      files.beginWith(pair.id(), snapshot);
    }
    return complete;
  }

  private void keepChanges(ChangeSearch changes, Header last) {
    files.changes().write(last.chain(), changes.upTo(last.height()));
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
    proving.remove(connection);
    alpha.closed(connection);
    delta.closed(connection);
    Stream.concat(downloads.stream(), earlier.stream()).forEach(one -> one.closed(connection));
  }
}
