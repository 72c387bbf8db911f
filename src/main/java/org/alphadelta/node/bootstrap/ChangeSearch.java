package org.alphadelta.node.bootstrap;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.core.log.UpkeepTask;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.governance.HistoryBudget;
import org.alphadelta.protocol.ledger.proof.ChainTrust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.ForkProof;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.chain.snapshot.ChangeFiles;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.genesis.TrustStore;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Reads the validator changes and the split of one chain from peers, page by page, and shows each
 * peer's verified history to the node's {@link Trust}. A peer can withhold changes, so one honest
 * peer among many is what matters.
 *
 * <p>Each peer is read separately, beginning after the changes that this node has executed. A page
 * is first verified as the continuation of that peer's earlier pages. Valid signatures do not make
 * a history true, because keys that have left the committee can sign a rival one. So {@link Trust}
 * decides what becomes of it:
 *
 * <ul>
 *   <li>No history is trusted, for example because none has reached the pin. The peer's proofs are
 *       kept, within a memory limit that all peers share.
 *   <li>It agrees with the trusted history. The proofs are kept, and the longest are the search's
 *       result.
 *   <li>It contradicts the trusted history. The page is dropped, and so is the peer if the node's
 *       trust rules that history out.
 * </ul>
 */
final class ChangeSearch {
  /**
   * The limit for the proofs of one history, and for those of all histories that have not reached
   * the pin, in bytes.
   */
  private static final long MAX_BYTES =
      HistoryBudget.maxProofBytesForHeap(Runtime.getRuntime().maxMemory());

  /** Verified changes, oldest first, and their encoded size in bytes. */
  record Proofs(ChainTrust trust, PVector<CommitteeChange> changes, long bytes) {}

  private final TrustStore trust;
  private final Upkeep upkeep;
  private final ChainId chain;

  /** The changes that this node has executed. Peers are asked only for later ones. */
  private final Proofs own;

  /** The changes that each peer has proven so far, including {@link #own}. */
  private final Map<PeerConnection, Proofs> proofsByPeer = new HashMap<>();

  private final Poll poll;
  private Proofs longest;

  /** The split that ends the longest history, once a peer has shown it. */
  private Optional<SplitProof> split = Optional.empty();

  private final AtomicFile forkFile;

  ChangeSearch(NodeEnvironment environment, ChainId chain, Committee founders) {
    this.trust = environment.trust();
    this.upkeep = environment.upkeep();
    this.chain = chain;
    this.forkFile = new AtomicFile(environment.disk(), environment.home().forkProof(chain));
    this.own = readExecutedChanges(environment, chain, founders);
    this.longest = own;
    this.poll =
        new Poll(
            peer -> new StateMessage.ChangesRequest(chain, nextPageIndex(peer)),
            PollClock.MIN_TICKS,
            PollClock.PAGE_TICKS);
  }

  private static Proofs readExecutedChanges(
      NodeEnvironment environment, ChainId chain, Committee founders) {
    List<CommitteeChange> stored =
        new ChangeFiles(environment.disk(), environment.home()).read(chain);
    List<CommitteeChange> executed =
        environment.trust().get().isPartOfOwnHistory(History.of(chain, stored, Optional.empty()))
            ? stored
            : List.of();
    ChainTrust verified = new ChainTrust(chain, founders, environment.verifier());
    for (CommitteeChange change : executed) {
      verified = verified.withUnverifiedChange(change);
    }
    return new Proofs(verified, TreePVector.from(executed), 0);
  }

  /** Returns the proofs of as much of the trusted history as any peer has shown. */
  Proofs longestProofs() {
    return longest;
  }

  /** Asks a peer for what it has not shown yet, unless it owes a page. */
  void requestNextPageIfIdle(PeerConnection peer) {
    if (!poll.isWaitingFor(peer)) {
      poll.sendRequest(peer);
    }
  }

  private Proofs provenBy(PeerConnection peer) {
    return proofsByPeer.getOrDefault(peer, own);
  }

  private int nextPageIndex(PeerConnection peer) {
    return provenBy(peer).changes().size() / ChangePage.SIZE;
  }

  /** Advances time by a tick in which the node still lacks a history, and repeats the requests. */
  void tick(Set<PeerConnection> peers) {
    poll.tick(peers);
  }

  /** Returns whether a peer owes a page. */
  boolean isWaitingFor(PeerConnection peer) {
    return poll.isWaitingFor(peer);
  }

  /** Handles a page that the peer owes. Returns the reason to drop the peer. */
  Optional<Rejection> onPage(PeerConnection from, Bytes content) {

    return switch (ChangePage.CODEC.decode(content)) {
      case Decoded.Malformed<ChangePage>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<ChangePage>(ChangePage page) -> verifyAndRecordPage(from, page);
    };
  }

  private Optional<Rejection> verifyAndRecordPage(PeerConnection from, ChangePage page) {
    Proofs before = provenBy(from);
    if (isOtherPage(page, nextPageIndex(from))) {
      return Optional.empty();
    }
    poll.tryAcceptAnswer(from);
    // Pages have fixed boundaries, so this one may begin with changes that are verified already.
    List<CommitteeChange> added =
        page.changes().stream()
            .skip(before.changes().size() % ChangePage.SIZE)
            .map(this::sharedCopyOf)
            .toList();
    long bytes =
        before.bytes() + added.stream().mapToLong(change -> change.canonical().length()).sum();
    if (bytes > MAX_BYTES || before.changes().size() + added.size() > History.MAX_CHANGES) {
      return Optional.of(
          Rejection.of(
              "changes-too-many",
              "The validator changes exceed this node's limit. If they are true, raise its heap."));
    }
    return before
        .trust()
        .verifyChanges(added)
        .check(
            longer -> {
              Optional<Rejection> wrongSplit = page.split().flatMap(longer::checkSplit);
              if (wrongSplit.isPresent()) {
                return wrongSplit;
              }
              Proofs proofs = new Proofs(longer, before.changes().plusAll(added), bytes);
              return recordHistoryAndRequestMore(from, proofs, page);
            });
  }

  /** An honest peer may still be answering a request of an earlier search. */
  private static boolean isOtherPage(ChangePage page, int wanted) {
    return Stream.concat(
            page.changes().stream().map(CommitteeChange::header),
            page.split().stream().map(SplitProof::header))
        .limit(1)
        .anyMatch(first -> first.epoch() / ChangePage.SIZE != wanted);
  }

  /** Lets all peers that show a change share one copy of it. */
  private CommitteeChange sharedCopyOf(CommitteeChange change) {
    int index = change.header().epoch();
    return index < longest.changes().size()
            && longest.changes().get(index).header().equals(change.header())
        ? longest.changes().get(index)
        : change;
  }

  /**
   * Handles a peer's verified history, which ends with {@code page}. Returns the reason to drop the
   * peer.
   */
  private Optional<Rejection> recordHistoryAndRequestMore(
      PeerConnection from, Proofs proofs, ChangePage page) {
    History shown = proofs.trust().history(page.split());
    Trust now = trust.updateAndSave(known -> known.withPeerHistory(shown));
    Optional<History> trusted = now.longestHistory(chain);
    if (shown.contradicts(longest.trust().history(split))) {
      saveForkProof(proofs, page.split());
    }
    if (trusted.filter(shown::contradicts).isPresent()) {
      return now.checkAgainstPinsAndOwnHistory(shown);
    }
    proofsByPeer.put(from, proofs);
    if (trusted.isPresent()) {
      extendLongest(proofs, page.split());
    } else {
      evictLargestIfOverLimit();
    }
    boolean wasEvicted = !proofsByPeer.containsKey(from);
    if (!page.isLast() && now.findDispute(chain).isEmpty() && !wasEvicted) {
      requestNextPageIfIdle(from);
    }
    return Optional.empty();
  }

  private void extendLongest(Proofs proofs, Optional<SplitProof> shownSplit) {
    if (proofs.changes().size() > longest.changes().size()) {
      longest = proofs;
    }
    if (shownSplit.isPresent()) {
      split = shownSplit;
    }
  }

  /**
   * {@link Trust} keeps only hashes, and a Byzantine node will not show its signatures a second
   * time.
   */
  private void saveForkProof(Proofs rival, Optional<SplitProof> rivalSplit) {
    if (rival.bytes() > ForkProof.MAX_BYTES / 4 || forkFile.disk().exists(forkFile.path())) {
      return;
    }
    List<CommitteeChange> known =
        longest.changes().stream().limit(rival.changes().size() + 1L).toList();
    try {
      forkFile.replace(
          ForkProof.of(known, split.map(SplitProof::asChange))
              .merge(ForkProof.of(rival.changes(), rivalSplit.map(SplitProof::asChange)))
              .canonical());
      upkeep.clear(UpkeepTask.EVIDENCE, forkFile.path());
      LogCode.GENESIS_RIVAL_HISTORY.log(
          "peers have proven two histories of {}; to name the guilty keys, run 'adn verify proof --fork {} --genesis FILE'",
          chain,
          forkFile.path());
    } catch (DiskFailure failure) {
      upkeep.reportFailure(UpkeepTask.EVIDENCE, forkFile.path(), failure);
    }
  }

  /** Old keys can invent any number of changes below the pin. Configured peers give way last. */
  private void evictLargestIfOverLimit() {
    if (proofsByPeer.values().stream().mapToLong(Proofs::bytes).sum() <= MAX_BYTES) {
      return;
    }
    Comparator<PeerConnection> unconfiguredThenLargest =
        Comparator.comparing((PeerConnection peer) -> !peer.standing().isConfigured())
            .thenComparingLong(peer -> provenBy(peer).bytes());
    PeerConnection evicted =
        proofsByPeer.keySet().stream()
            .filter(peer -> provenBy(peer).bytes() > 0)
            .max(unconfiguredThenLargest)
            .orElseThrow();
    proofsByPeer.remove(evicted);
    poll.tryAcceptAnswer(evicted);
  }

  void onPeerDisconnected(PeerConnection connection) {
    proofsByPeer.remove(connection);
    poll.onPeerDisconnected(connection);
  }
}
