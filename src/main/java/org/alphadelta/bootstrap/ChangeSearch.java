package org.alphadelta.bootstrap;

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
import org.alphadelta.genesis.Trust;
import org.alphadelta.governance.HistoryBudget;
import org.alphadelta.ledger.ChainTrust;
import org.alphadelta.ledger.CommitteeChange;
import org.alphadelta.ledger.ForkProof;
import org.alphadelta.ledger.History;
import org.alphadelta.ledger.SplitProof;
import org.alphadelta.ledger.sync.ChangePage;
import org.alphadelta.log.LogCode;
import org.alphadelta.p2p.PeerConnection;
import org.alphadelta.runtime.NodeEnvironment;
import org.alphadelta.store.chain.ChangeFiles;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.genesis.TrustStore;
import org.alphadelta.wire.StateMessage;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Reads the validator changes and the split of one chain from peers, page by page, and shows each
 * peer's verified history to the node's {@link Trust}. A peer can withhold changes, so one honest
 * peer among many is what matters.
 */
final class ChangeSearch {
  /**
   * The limit for the proofs of one history, and for those of all histories that have not reached
   * the pin, in bytes.
   */
  private static final long MAX_BYTES =
      HistoryBudget.followedBytes(Runtime.getRuntime().maxMemory());

  /** Verified changes, oldest first, and their encoded size in bytes. */
  record Proofs(ChainTrust trust, PVector<CommitteeChange> changes, long bytes) {}

  private final TrustStore trust;
  private final ChainId chain;

  /** The changes that this node has executed. Peers are asked only for later ones. */
  private final Proofs own;

  private final Map<PeerConnection, Proofs> readings = new HashMap<>();
  private final Poll poll;
  private Proofs longest;

  /** The split that ends the longest history, once a peer has shown it. */
  private Optional<SplitProof> split = Optional.empty();

  private final AtomicFile forkFile;

  ChangeSearch(NodeEnvironment environment, ChainId chain, Committee founders) {
    this.trust = environment.trust();
    this.chain = chain;
    this.forkFile = new AtomicFile(environment.disk(), environment.home().forkProof(chain));
    List<CommitteeChange> stored =
        new ChangeFiles(environment.disk(), environment.home()).read(chain);
    List<CommitteeChange> executed =
        trust.get().isOwn(History.of(chain, stored, Optional.empty())) ? stored : List.of();
    ChainTrust followed = new ChainTrust(chain, founders, environment.verifier());
    for (CommitteeChange change : executed) {
      followed = followed.after(change);
    }
    this.own = new Proofs(followed, TreePVector.from(executed), 0);
    this.longest = own;
    this.poll =
        new Poll(
            peer -> new StateMessage.ChangesRequest(chain, nextPage(peer)),
            PollClock.MIN_TICKS,
            PollClock.PAGE_TICKS);
  }

  /** Returns the proofs of as much of the trusted history as any peer has shown. */
  Proofs longest() {
    return longest;
  }

  /** Asks a peer for what it has not shown yet, unless it owes a page. */
  void ask(PeerConnection peer) {
    if (!poll.awaits(peer)) {
      poll.ask(peer);
    }
  }

  private int nextPage(PeerConnection peer) {
    return readings.getOrDefault(peer, own).changes().size() / ChangePage.SIZE;
  }

  /** Advances time by a tick in which the node still lacks a history, and repeats the requests. */
  void tick(Set<PeerConnection> peers) {
    poll.tick(peers);
  }

  /** Returns whether a peer owes a page. */
  boolean awaits(PeerConnection peer) {
    return poll.awaits(peer);
  }

  /** Handles a page that the peer owes. Returns the reason to drop the peer. */
  Optional<Rejection> take(PeerConnection from, Bytes content) {

    return switch (ChangePage.CODEC.decode(content)) {
      case Decoded.Malformed<ChangePage>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<ChangePage>(ChangePage page) -> take(from, page);
    };
  }

  private Optional<Rejection> take(PeerConnection from, ChangePage page) {
    Proofs before = readings.getOrDefault(from, own);
    if (isOtherPage(page, nextPage(from))) {
      return Optional.empty();
    }
    poll.answered(from);
    List<CommitteeChange> added =
        page.changes().stream()
            .skip(before.changes().size() % ChangePage.SIZE)
            .map(this::shared)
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
        .follow(added)
        .check(
            longer ->
                page.split()
                    .flatMap(longer::checkSplit)
                    .or(
                        () ->
                            show(
                                from,
                                new Proofs(longer, before.changes().plusAll(added), bytes),
                                page)));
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
  private CommitteeChange shared(CommitteeChange change) {
    int index = change.header().epoch();
    return index < longest.changes().size()
            && longest.changes().get(index).header().equals(change.header())
        ? longest.changes().get(index)
        : change;
  }

  private Optional<Rejection> show(PeerConnection from, Proofs proofs, ChangePage page) {
    History shown = proofs.trust().history(page.split());
    Trust now = trust.update(known -> known.shown(shown));
    Optional<History> trusted = now.history(chain);
    if (shown.contradicts(longest.trust().history(split))) {
      keepFork(proofs, page.split());
    }
    if (trusted.filter(shown::contradicts).isPresent()) {
      return now.rulesOut(shown);
    }
    if (trusted.isPresent() && proofs.changes().size() > longest.changes().size()) {
      longest = proofs;
    }
    if (trusted.isPresent() && page.split().isPresent()) {
      split = page.split();
    }
    readings.put(from, proofs);
    if (trusted.isEmpty()) {
      forgetLargest();
    }
    if (!page.isLast() && now.dispute(chain).isEmpty() && readings.containsKey(from)) {
      ask(from);
    }
    return Optional.empty();
  }

  /** {@link Trust} keeps only hashes, and a liar will not show its signatures a second time. */
  private void keepFork(Proofs rival, Optional<SplitProof> rivalSplit) {
    if (rival.bytes() > ForkProof.MAX_BYTES / 4 || forkFile.disk().exists(forkFile.path())) {
      return;
    }
    List<CommitteeChange> known =
        longest.changes().stream().limit(rival.changes().size() + 1L).toList();
    try {
      forkFile.replace(
          ForkProof.of(known, split.map(SplitProof::asChange))
              .and(ForkProof.of(rival.changes(), rivalSplit.map(SplitProof::asChange)))
              .canonical());
      LogCode.GENESIS_RIVAL_HISTORY.log(
          "peers have proven two histories of {}; to name the guilty keys, run 'adn verify proof --fork {} --genesis FILE'",
          chain,
          forkFile.path());
    } catch (DiskFailure failure) {
      LogCode.STORAGE_WRITE_FAILED.log("cannot keep a rival history: {}", failure.getMessage());
    }
  }

  /** Old keys can invent any number of changes below the pin. Configured peers give way last. */
  private void forgetLargest() {
    if (readings.values().stream().mapToLong(Proofs::bytes).sum() > MAX_BYTES) {
      readings.entrySet().stream()
          .filter(one -> one.getValue().bytes() > 0)
          .max(
              Comparator.comparing(
                      (Map.Entry<PeerConnection, Proofs> one) ->
                          !one.getKey().standing().isConfigured())
                  .thenComparingLong(one -> one.getValue().bytes()))
          .map(Map.Entry::getKey)
          .ifPresent(
              largest -> {
                readings.remove(largest);
                poll.answered(largest);
              });
    }
  }

  void closed(PeerConnection connection) {
    readings.remove(connection);
    poll.closed(connection);
  }
}
