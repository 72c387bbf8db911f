package org.alphadelta.node.bootstrap;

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
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.ledger.tree.StatePart;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;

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
 * New                          -> Ended        no snapshot is wanted or needed
 * New                          -> Asking       otherwise
 * Asking                       -> Ended        no usable offer has come in time
 * Asking                       -> Chosen       the best offer is chosen
 * Chosen, Downloading          -> Linking      a block lacks its proof, as after a new checkpoint
 * Chosen, Linking              -> Downloading  its blocks are proven
 * Chosen, Linking, Downloading -> Asking       the offer is refuted, or stalls
 * Downloading                  -> Ended        all trees are stored and verified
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

  /**
   * Each further outline of a tree lets a Byzantine node deliver the same entries again, as
   * progress.
   */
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

  private State state = new New();

  /**
   * The ticks for which the search has waited: for offers, or for the next progress of an attempt.
   */
  private int waitedTicks;

  private int abandoned;

  /**
   * The downloads of the last abandoned snapshot. If the next snapshot contains the same state
   * tree, that tree's download is reused, because it remembers which peers were slow.
   */
  private List<StateDownload> earlier = List.of();

  private sealed interface State {}

  private record New() implements State {}

  /**
   * Collects offers.
   *
   * @param isBehindChunks whether the previous attempt was receiving data, so that offers may queue
   *     behind its chunks
   */
  private record Asking(Optional<Offer> best, boolean isBehindChunks) implements State {}

  /**
   * A state with a chosen offer. Each tick checks that offer again, because the node's trust can
   * change.
   */
  private sealed interface Attempting extends State {
    Attempt attempt();
  }

  /** The offer has not been compared with the checkpoints yet. */
  private record Chosen(Attempt attempt) implements Attempting {}

  /** Waits for the proof that the snapshot's block {@code unlinked} precedes a checkpoint. */
  private record Linking(Attempt attempt, Header unlinked) implements Attempting {}

  private record Downloading(Attempt attempt) implements Attempting {}

  private record Ended() implements State {}

  /** The downloads of one chosen offer. A snapshot of an empty state has none. */
  private static final class Attempt {
    private final Offer offer;
    private final List<StateDownload> downloads;
    private final int replacedOutlinesAtStart;
    private long bytesAtLastProgress;
    private boolean hasProgressed;

    Attempt(Offer offer, List<StateDownload> downloads) {
      this.offer = offer;
      this.downloads = downloads;
      // A reused download does not count from zero.
      this.bytesAtLastProgress = arrivedBytes();
      this.replacedOutlinesAtStart = replacedOutlines();
    }

    long arrivedBytes() {
      return downloads.stream().mapToLong(StateDownload::progressBytes).sum();
    }

    int replacedOutlines() {
      return downloads.stream().mapToInt(StateDownload::replacedOutlineCount).sum();
    }
  }

  private record Offer(PairSnapshot snapshot, PeerConnection from, int distrust) {
    long height() {
      return snapshot.alpha().header().height();
    }

    boolean isMuchNewerThan(Offer other) {
      return snapshot.sumOfHeights() - other.snapshot.sumOfHeights() > OUTDATED_BLOCKS;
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

  void requestOfferIfEligible(PeerConnection peer) {
    if (!(state instanceof New) && isBelowFailureLimit(peer)) {
      openedAfter.putIfAbsent(peer, abandoned);
      poll.sendRequest(peer);
    }
  }

  private boolean isBelowFailureLimit(PeerConnection peer) {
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
  Optional<Rejection> onOffer(PeerConnection from, StateMessage.SnapshotResponse response) {
    if (!poll.tryAcceptAnswer(from)
        || response.content().isEmpty()
        || !(state instanceof Asking asking)) {
      return Optional.empty();
    }
    return switch (PairSnapshot.CODEC.decode(response.content())) {
      case Decoded.Malformed<PairSnapshot>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<PairSnapshot>(PairSnapshot snapshot) ->
          verifyOfferAndKeepBest(asking, from, snapshot);
    };
  }

  private Optional<Rejection> verifyOfferAndKeepBest(
      Asking asking, PeerConnection from, PairSnapshot snapshot) {
    if ((snapshot.sumOfHeights() < minBlocks && !havePeersPrunedFirstBlocks())
        || history.isNextBlockPruned(snapshot.alpha().header())
        || history.isNextBlockPruned(snapshot.delta().header())) {
      return Optional.empty();
    }
    if (check.claimsUnprovenChanges(snapshot)) {
      history.requestChanges(from);
      ahead.add(from);
      return Optional.empty();
    }
    Optional<Rejection> wrong = check.verify(snapshot);
    if (wrong.isPresent()) {
      return wrong;
    }
    if (hasValidatorLeftBefore(snapshot.delta()) && !havePeersPrunedFirstBlocks()) {
      return Optional.empty();
    }
    Offer offer =
        new Offer(
            snapshot,
            from,
            openedAfter.getOrDefault(from, 0) + givenUp.getOrDefault(from.nodeKey(), 0));
    if (asking.best().isEmpty() || isBetter(offer, asking.best().get())) {
      state = new Asking(Optional.of(offer), asking.isBehindChunks());
      waitedTicks = Math.min(waitedTicks, OFFER_TIMEOUT_TICKS);
    }
    return Optional.empty();
  }

  private boolean havePeersPrunedFirstBlocks() {
    return history.anyBlockSupplyMatches(BlockSupply::isPruned);
  }

  /**
   * Returns whether this validator had left the chain before a verified snapshot. Only the
   * remaining validators vouch for such a snapshot, so it is a last resort. Delta's snapshot is the
   * later one of a pair.
   */
  private boolean hasValidatorLeftBefore(StateSnapshot snapshot) {
    CommitteeHistory committees = history.proofs(snapshot.header().chain()).trust().committees();
    return snapshot
        .split()
        .filter(split -> environment.validatorIn(split.stayers()).isEmpty())
        .flatMap(split -> environment.validatorIn(committees.at(split.header().height())))
        .isPresent();
  }

  /** Names what the search still lacks, for the operator. */
  String describeMissing() {
    return switch (state) {
      case Asking asking ->
          asking
              .best()
              .map(SnapshotSearch::describeMissingState)
              .orElseGet(this::describeMissingOffer);
      case Linking linking ->
          lenientFormat(
              "a proof that the snapshot's block %s of %s precedes the next checkpoint",
              linking.unlinked().height(), linking.unlinked().chain());
      case Attempting attempting -> describeMissingState(attempting.attempt().offer);
      case New unstarted -> describeMissingOffer();
      case Ended ended -> describeMissingOffer();
    };
  }

  private static String describeMissingState(Offer offer) {
    return lenientFormat(
        "the state of the snapshot at Alpha height %s, which %s offers",
        offer.height(), "node " + offer.from().nodeKey().brief());
  }

  private String describeMissingOffer() {
    return history.anyBlockSupplyMatches(BlockSupply::isPrunedEverywhere)
        ? "a snapshot, because its peers have pruned the first blocks; add a peer that keeps all blocks, or that sets adn.state.snapshot-heights above 0"
        : "a peer's offer of a snapshot";
  }

  private static boolean isBetter(Offer one, Offer other) {
    if (one.isMuchNewerThan(other) || other.isMuchNewerThan(one)) {
      return one.isMuchNewerThan(other);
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
    waitedTicks++;
    switch (state) {
      case New unstarted -> beginSearch();
      case Asking asking -> repeatRequestsOrChooseOffer(asking);
      case Attempting attempting -> tickDownloadAndInstallIfComplete(attempting.attempt());
      case Ended ended -> {}
    }
    return state instanceof Ended;
  }

  private void beginSearch() {
    if (minBlocks == NEVER && !havePeersPrunedFirstBlocks()) {
      state = new Ended();
      return;
    }
    Asking asking = new Asking(Optional.empty(), false);
    state = asking;
    peers.all().forEach(this::requestOfferIfEligible);
    repeatRequestsOrChooseOffer(asking);
  }

  private void repeatRequestsOrChooseOffer(Asking asking) {
    if (waitedTicks % ASK_AGAIN_TICKS == 0) {
      List<PeerConnection> ready =
          ahead.stream().filter(peer -> !history.isWaitingFor(peer)).toList();
      ready.forEach(ahead::remove);
      ready.forEach(this::requestOfferIfEligible);
    }
    if (waitedTicks == OFFER_TIMEOUT_TICKS - ASK_AGAIN_TICKS) {
      // While a silent peer was awaited, the offered snapshot may have been replaced.
      asking
          .best()
          .map(Offer::from)
          .filter(peers.all()::contains)
          .ifPresent(this::requestOfferIfEligible);
    }
    if (isTimeToChoose(asking)) {
      state =
          asking.best().isPresent() ? new Chosen(startAttempt(asking.best().get())) : new Ended();
      waitedTicks = 0;
    }
  }

  /**
   * The quickest offer may be a Byzantine node's old one, so every peer gets its time to answer.
   */
  private boolean isTimeToChoose(Asking asking) {
    boolean haveAllAnswered = !poll.isWaitingForAny() && ahead.isEmpty();
    if (asking.best().isPresent()) {
      return haveAllAnswered || waitedTicks >= OFFER_TIMEOUT_TICKS;
    }
    boolean waitsForMorePeers = minBlocks == 0 || havePeersPrunedFirstBlocks() || abandoned > 0;
    int timeoutTicks =
        asking.isBehindChunks() && poll.isWaitingForAny()
            ? BEHIND_CHUNKS_TICKS
            : OFFER_TIMEOUT_TICKS;
    return (haveAllAnswered && !waitsForMorePeers) || waitedTicks >= timeoutTicks;
  }

  private Attempt startAttempt(Offer offer) {
    return new Attempt(
        offer, offer.snapshot().treeRoots().map(this::reuseOrStartDownload).toList());
  }

  private StateDownload reuseOrStartDownload(Hash tree) {
    return earlier.stream()
        .filter(one -> one.hasRoot(tree))
        .findFirst()
        .orElseGet(
            () -> new StateDownload(files.trees(), tree, peers.all(), StateDownload.Admission.ALL));
  }

  private void tickDownloadAndInstallIfComplete(Attempt attempt) {
    Offer offer = attempt.offer;
    switch (check.checkAgainstCheckpoints(offer.snapshot())) {
      case OfferCheck.Refuted(Rejection why) -> {
        peers.ban(offer.from(), why);
        onPeerDisconnected(offer.from());
        abandonAttempt(attempt, /* broughtData= */ false);
        return;
      }
      case OfferCheck.Unlinked(Header header) -> {
        state = new Linking(attempt, header);
        check.tick(peers.all());
      }
      case OfferCheck.Proven proven -> {
        if (state instanceof Linking) {
          waitedTicks = 0;
        }
        state = new Downloading(attempt);
        attempt.downloads.forEach(StateDownload::tick);
      }
    }
    abandonIfStalled(attempt);
    if (hasAllChunks()) {
      verifyStoredChunks(attempt);
    }
    // That may have abandoned the attempt, or found a chunk that must be downloaded again.
    if (hasAllChunks()) {
      installSnapshot(offer.snapshot());
      state = new Ended();
    }
  }

  private boolean hasAllChunks() {
    return state instanceof Downloading(Attempt attempt)
        && attempt.downloads.stream().allMatch(one -> one.partsIfComplete().isPresent());
  }

  private void abandonIfStalled(Attempt attempt) {
    long newBytes = attempt.arrivedBytes() - attempt.bytesAtLastProgress;
    boolean isTrickling = newBytes > 0;
    if (attempt.replacedOutlines() - attempt.replacedOutlinesAtStart > MAX_REPLACED_OUTLINES) {
      abandonAttempt(attempt, attempt.hasProgressed);
    } else if (newBytes >= StateDownload.LITTLE_BYTES) {
      attempt.bytesAtLastProgress += newBytes;
      attempt.hasProgressed = true;
      waitedTicks = 0;
    } else if (waitedTicks >= stallTimeoutTicks(attempt.offer, isTrickling) && !hasAllChunks()) {
      // A trickle may be the fault of this node's own link, until the timeout has stopped growing.
      abandonAttempt(attempt, attempt.hasProgressed || (isTrickling && abandoned <= MAX_DOUBLINGS));
    }
  }

  /**
   * Returns the number of ticks after which a slow snapshot download is abandoned. If some data is
   * still arriving, the timeout doubles for each earlier abandoned snapshot from the same peer,
   * because this node's own connection may be the bottleneck.
   */
  private int stallTimeoutTicks(Offer offer, boolean isTrickling) {
    int before = givenUp.getOrDefault(offer.from().nodeKey(), 0);
    return isTrickling ? STALLED_TICKS << Math.min(before, MAX_DOUBLINGS) : STALLED_TICKS;
  }

  private void abandonAttempt(Attempt attempt, boolean broughtData) {
    earlier = attempt.downloads;
    abandoned++;
    PeerConnection from = attempt.offer.from();
    givenUp.merge(from.nodeKey(), 1, Integer::sum);
    failures.add(from.address(), broughtData ? 1 : PARTIAL_PER_EMPTY);
    state = new Asking(Optional.empty(), broughtData);
    waitedTicks = 0;
    peers.all().forEach(this::requestOfferIfEligible);
  }

  /** Chunks from an earlier download were only checked by file name, so this reads them all. */
  private void verifyStoredChunks(Attempt attempt) {
    for (StateDownload download : attempt.downloads) {
      for (StatePart part : download.partsIfComplete().orElseThrow()) {
        if (download
            .readChunkOrRefetch(part)
            .flatMap(chunk -> download.verifyChunkPosition(part, chunk))
            .isPresent()) {
          abandonAttempt(attempt, attempt.hasProgressed);
          return;
        }
      }
    }
  }

  private void installSnapshot(PairSnapshot snapshot) {
    for (StateSnapshot one : List.of(snapshot.alpha(), snapshot.delta())) {
      files.changes().write(one.header().chain(), check.changesUpTo(one), one.split());
    }
    files.saveDownloaded(pair.id(), snapshot);
    LogCode.GENESIS_SNAPSHOT_FETCHED.log(
        "starting {} from a snapshot of alpha {} and delta {}, without the earlier blocks and transfers. To get them, join with adn.ledger.all-history = true.",
        pair.id(),
        snapshot.alpha().header().height(),
        snapshot.delta().header().height());
  }

  Stream<StateDownload> downloads() {
    List<StateDownload> current =
        state instanceof Attempting attempting ? attempting.attempt().downloads : List.of();
    return Stream.concat(current.stream(), earlier.stream()).distinct();
  }

  /** Handles an ancestor proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> onAncestorProof(PeerConnection from, StateMessage.AncestorResponse response) {
    return check.onAncestorResponse(from, response);
  }

  void onPeerDisconnected(PeerConnection connection) {
    poll.onPeerDisconnected(connection);
    openedAfter.remove(connection);
    ahead.remove(connection);
    check.onPeerDisconnected(connection);
  }
}
