package org.alphadelta.bootstrap;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.ledger.StateSnapshot;
import org.alphadelta.ledger.sync.PairSnapshot;
import org.alphadelta.ledger.tree.StatePart;
import org.alphadelta.log.LogCode;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.runtime.NodeEnvironment;
import org.alphadelta.store.chain.SnapshotFiles;
import org.alphadelta.wire.PeerClass;
import org.alphadelta.wire.StateMessage;

/**
 * Finds and downloads a state snapshot from which a new node can start. It asks peers for their
 * snapshots and picks the newest one that passes the {@link OfferCheck}. It runs only while the
 * {@link HistorySearch} has a trusted history.
 *
 * <p>If the download stalls, for example because peers have moved on to a newer snapshot, the
 * search restarts and reuses unchanged chunks. A peer whose snapshot stalled gets a lower priority,
 * because anyone can offer a snapshot and then withhold its data. So does a peer that connected
 * after a stall, because it may be the same peer with a new key.
 *
 * <pre>
 * new                  -> ended        no snapshot is wanted or needed
 * new                  -> asking       otherwise
 * asking               -> ended        no usable offer has come in time
 * asking               -> linking      the best offer is chosen
 * linking              -> downloading  its blocks are proven
 * downloading          -> linking      a new checkpoint is known
 * linking, downloading -> asking       the offer is refuted, or stalls
 * downloading          -> ended        all trees are stored and verified
 * </pre>
 */
final class SnapshotSearch {
  /**
   * A snapshot saves time if it skips this many blocks of both chains together. Executing them
   * takes seconds, and a state grows only by transactions, which cost more to execute than to
   * download.
   */
  static final long WORTHWHILE_BLOCKS = 10_000;

  /** As the number of blocks to skip, this allows a snapshot only if the peers have pruned. */
  static final long NEVER = Long.MAX_VALUE;

  /** An offer that is older than another by more blocks than this loses, whoever makes it. */
  private static final long OUTDATED_BLOCKS = 10 * WORTHWHILE_BLOCKS;

  /** How long the search waits for the answers of all peers. */
  private static final int OFFER_TIMEOUT_TICKS = 50;

  private static final int ASK_AGAIN_TICKS = 5;

  /** A download that makes little progress for this many ticks is abandoned. */
  private static final int STALLED_TICKS = 2 * StateDownload.PERIOD_TICKS;

  /**
   * The number of ticks to wait for snapshot offers after the search has restarted. It is long,
   * because on a slow connection the offers queue behind chunks that were requested earlier.
   */
  private static final int BEHIND_CHUNKS_TICKS = 1_200;

  private static final int MAX_DOUBLINGS = 5;

  /**
   * After this many offers that brought no data, a peer is no longer heard. Nor is any untrusted
   * peer that connects later.
   */
  static final int MAX_EMPTY_OFFERS = 3;

  /** So many abandoned offers that brought some data count as one that brought none. */
  private static final int PARTIAL_PER_EMPTY = 4;

  /** Each further outline of a tree lets a liar deliver the same entries again, as progress. */
  private static final int MAX_REPLACED_OUTLINES = 8;

  private final NodeEnvironment environment;
  private final SnapshotFiles files;
  private final GenesisPair pair;
  private final long minBlocks;
  private final HistorySearch history;
  private final OfferCheck check;
  private final Sources peers;
  private final Poll poll;
  private final Map<PublicKey, Integer> givenUp = new HashMap<>();

  /** For each connection, the number of snapshots that were abandoned before it opened. */
  private final Map<PeerConnection, Integer> openedAfter = new HashMap<>();

  /** The abandoned offers by the peer's address, weighted by {@link #PARTIAL_PER_EMPTY}. */
  private final Multiset<String> failures = HashMultiset.create();

  /**
   * The peers to ask again, once they have shown the validator changes that their snapshot needs.
   */
  private final Set<PeerConnection> ahead = new HashSet<>();

  private boolean begun;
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

  /** Whether the present download, or else the last one, has made progress. */
  private boolean fruitful;

  /** The chosen snapshot's block that is not yet linked to a checkpoint. */
  private Optional<Header> unlinked = Optional.empty();

  private int ticks;
  private long arrived;
  private int replacedBefore;

  private record Offer(PairSnapshot snapshot, PeerConnection from, int distrust) {
    long height() {
      return snapshot.alpha().header().height();
    }

    boolean outdates(Offer other) {
      return snapshot.blocks() - other.snapshot.blocks() > OUTDATED_BLOCKS;
    }
  }

  /**
   * Creates a search.
   *
   * @param minBlocks how many blocks a snapshot must skip, unless the peers have pruned them
   */
  SnapshotSearch(
      NodeEnvironment environment,
      GenesisPair pair,
      long minBlocks,
      HistorySearch history,
      Sources peers) {
    this.environment = environment;
    this.files = new SnapshotFiles(environment.disk(), environment.home());
    this.pair = pair;
    this.minBlocks = minBlocks;
    this.history = history;
    this.peers = peers;
    this.poll = new Poll(new StateMessage.SnapshotRequest(pair.id()));
    this.check = new OfferCheck(environment.trust(), pair.id(), history);
  }

  void ask(PeerConnection peer) {
    if (begun && isHeard(peer)) {
      openedAfter.putIfAbsent(peer, abandoned);
      poll.ask(peer);
    }
  }

  private boolean isHeard(PeerConnection peer) {
    boolean known =
        openedAfter.containsKey(peer)
            || (!peer.inbound() && peer.peerClass() != PeerClass.UNTRUSTED);
    return (known ? failures.count(peer.address()) : failures.size())
        < MAX_EMPTY_OFFERS * PARTIAL_PER_EMPTY;
  }

  /**
   * Handles a peer's offer of a snapshot. Returns the reason if it is false and the peer should be
   * dropped. Only one offer is read per request.
   */
  Optional<Rejection> offered(PeerConnection from, StateMessage.SnapshotResponse response) {
    if (!poll.answered(from) || response.content().isEmpty() || chosen) {
      return Optional.empty();
    }
    return switch (PairSnapshot.CODEC.decode(response.content())) {
      case Decoded.Malformed<PairSnapshot>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<PairSnapshot>(PairSnapshot snapshot) -> offered(from, snapshot);
    };
  }

  private Optional<Rejection> offered(PeerConnection from, PairSnapshot snapshot) {
    if ((snapshot.blocks() < minBlocks && !isNeeded())
        || history.isDeadEnd(snapshot.alpha().header())
        || history.isDeadEnd(snapshot.delta().header())) {
      return Optional.empty();
    }
    if (check.isAhead(snapshot)) {
      history.ask(from);
      ahead.add(from);
      return Optional.empty();
    }
    Optional<Rejection> wrong = check.verify(snapshot);
    if (wrong.isEmpty() && hasLeft(snapshot.delta()) && !isNeeded()) {
      return Optional.empty();
    }
    Offer offer =
        new Offer(
            snapshot,
            from,
            openedAfter.getOrDefault(from, 0) + givenUp.getOrDefault(from.nodeKey(), 0));
    if (wrong.isEmpty() && best.filter(other -> !isBetter(offer, other)).isEmpty()) {
      best = Optional.of(offer);
      ticks = Math.min(ticks, OFFER_TIMEOUT_TICKS);
    }
    return wrong;
  }

  private boolean isNeeded() {
    return history.anySupply(BlockSupply::isPruned);
  }

  /**
   * Returns whether this validator had left the chain before a verified snapshot. Only the stayers
   * vouch for such a snapshot, so it is a last resort. Delta's snapshot is the later one of a pair.
   */
  private boolean hasLeft(StateSnapshot snapshot) {
    CommitteeHistory committees = history.proofs(snapshot.header().chain()).trust().committees();
    return snapshot
        .split()
        .filter(split -> environment.validatorIn(split.stayers()).isEmpty())
        .flatMap(split -> environment.validatorIn(committees.at(split.header().height())))
        .isPresent();
  }

  /** Names what the search still lacks, for the operator. */
  String missing() {
    return unlinked
        .map(
            header ->
                lenientFormat(
                    "a proof that the snapshot's block %s of %s precedes the next checkpoint",
                    header.height(), header.chain()))
        .or(
            () ->
                best.map(
                    offer ->
                        lenientFormat(
                            "the state of the snapshot at Alpha height %s, which %s offers",
                            offer.height(), "node " + offer.from().nodeKey().brief())))
        .orElse(
            history.anySupply(BlockSupply::isGone)
                ? "a snapshot, because its peers have pruned the first blocks; add a peer that keeps all blocks, or that sets adn.state.snapshot-heights above 0"
                : "a peer's offer of a snapshot");
  }

  private static boolean isBetter(Offer one, Offer other) {
    if (one.outdates(other) || other.outdates(one)) {
      return one.outdates(other);
    }
    return Comparator.comparingInt((Offer offer) -> -offer.distrust())
            .thenComparingLong(Offer::height)
            .compare(one, other)
        > 0;
  }

  /**
   * Advances time by one tick. Returns whether the search has ended, with or without a snapshot.
   */
  boolean tick() {
    if (!begun) {
      if (minBlocks == NEVER && !isNeeded()) {
        return true;
      }
      begun = true;
      peers.all().forEach(this::ask);
    }
    ticks++;
    if (!chosen) {
      return choose();
    }
    Offer offer = best.orElseThrow();
    switch (check.judge(offer.snapshot())) {
      case OfferCheck.Refuted(Rejection why) -> {
        peers.ban(offer.from(), why);
        closed(offer.from());
        fruitful = false;
        abandon();
        return false;
      }
      case OfferCheck.Unlinked(Header header) -> {
        unlinked = Optional.of(header);
        check.tick(peers.all());
      }
      case OfferCheck.Proven proven -> {
        ticks = unlinked.isPresent() ? 0 : ticks;
        unlinked = Optional.empty();
        downloads.forEach(StateDownload::tick);
      }
    }
    abandonIfStalled();
    return isComplete();
  }

  /** Returns whether the time for offers has ended without one. */
  private boolean choose() {
    if (ticks % ASK_AGAIN_TICKS == 0) {
      List<PeerConnection> ready = ahead.stream().filter(peer -> !history.awaits(peer)).toList();
      ready.forEach(ahead::remove);
      ready.forEach(this::ask);
    }
    if (ticks == OFFER_TIMEOUT_TICKS - ASK_AGAIN_TICKS) {
      // While a silent peer was awaited, the offered snapshot may have been replaced.
      best.map(Offer::from).filter(peers.all()::contains).ifPresent(this::ask);
    }
    // The quickest offer may be a liar's old one, so every peer gets its time to answer.
    boolean answered = !poll.awaitsAny() && ahead.isEmpty();
    boolean hopes = best.isEmpty() && (minBlocks == 0 || isNeeded() || abandoned > 0);
    boolean late = best.isEmpty() && fruitful && poll.awaitsAny();
    return ((answered && !hopes) || ticks >= (late ? BEHIND_CHUNKS_TICKS : OFFER_TIMEOUT_TICKS))
        && !isFound();
  }

  private void abandonIfStalled() {
    long now = arrived();
    if (replaced() - replacedBefore > MAX_REPLACED_OUTLINES) {
      abandon();
    } else if (now - arrived >= StateDownload.LITTLE_BYTES) {
      arrived = now;
      ticks = 0;
      fruitful = true;
    } else if (ticks >= stallTimeout(now > arrived) && !hasAll()) {
      // A trickle may be the fault of this node's own link, until the timeout has stopped growing.
      fruitful |= now > arrived && abandoned <= MAX_DOUBLINGS;
      abandon();
    }
  }

  private void abandon() {
    earlier = downloads;
    abandoned++;
    PeerConnection from = best.orElseThrow().from();
    givenUp.merge(from.nodeKey(), 1, Integer::sum);
    failures.add(from.address(), fruitful ? 1 : PARTIAL_PER_EMPTY);
    best = Optional.empty();
    downloads = List.of();
    chosen = false;
    unlinked = Optional.empty();
    ticks = 0;
    peers.all().forEach(this::ask);
  }

  /**
   * Returns the number of ticks after which a slow snapshot download is abandoned. If some data is
   * still arriving ({@code moves}), the timeout doubles for each earlier abandoned snapshot from
   * the same peer, because this node's own connection may be the bottleneck.
   */
  private int stallTimeout(boolean moves) {
    int before = best.map(offer -> givenUp.getOrDefault(offer.from().nodeKey(), 0)).orElse(0);
    return moves ? STALLED_TICKS << Math.min(before, MAX_DOUBLINGS) : STALLED_TICKS;
  }

  private boolean isFound() {
    best.ifPresent(offer -> downloads = offer.snapshot().trees().map(this::download).toList());
    ticks = 0;
    arrived = arrived();
    replacedBefore = replaced();
    fruitful = false;
    chosen = best.isPresent();
    return chosen;
  }

  private int replaced() {
    return downloads.stream().mapToInt(StateDownload::replacedOutlines).sum();
  }

  private long arrived() {
    return downloads.stream().mapToLong(StateDownload::arrived).sum();
  }

  private StateDownload download(Hash tree) {
    return earlier.stream()
        .filter(one -> one.isOf(tree))
        .findFirst()
        .orElseGet(
            () -> new StateDownload(files.trees(), tree, peers.all(), StateDownload.Admission.ALL));
  }

  Stream<StateDownload> downloads() {
    return Stream.concat(downloads.stream(), earlier.stream()).distinct();
  }

  private boolean isComplete() {
    if (!hasAll()) {
      return false;
    }
    // Chunks from an earlier download were only checked by file name, so read them now.
    for (StateDownload download : downloads) {
      for (StatePart part : download.complete().orElseThrow()) {
        if (download.stored(part).flatMap(chunk -> download.mismatch(part, chunk)).isPresent()) {
          abandon();
          return false;
        }
      }
    }
    boolean complete = hasAll();
    if (complete) {
      PairSnapshot snapshot = best.orElseThrow().snapshot();
      for (StateSnapshot one : List.of(snapshot.alpha(), snapshot.delta())) {
        files.changes().write(one.header().chain(), check.changesUpTo(one), one.split());
      }
      files.beginWith(pair.id(), snapshot);
      LogCode.GENESIS_SNAPSHOT_FETCHED.log(
          "starting {} from a snapshot of alpha {} and delta {}, without the earlier blocks and transfers. To get them, join with adn.ledger.all-history = true.",
          pair.id(),
          snapshot.alpha().header().height(),
          snapshot.delta().header().height());
    }
    return complete;
  }

  private boolean hasAll() {
    return chosen
        && unlinked.isEmpty()
        && downloads.stream().allMatch(one -> one.complete().isPresent());
  }

  /** Handles an ancestor proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> take(PeerConnection from, StateMessage.AncestorResponse response) {
    return check.take(from, response);
  }

  void closed(PeerConnection connection) {
    poll.closed(connection);
    openedAfter.remove(connection);
    ahead.remove(connection);
    check.closed(connection);
  }
}
