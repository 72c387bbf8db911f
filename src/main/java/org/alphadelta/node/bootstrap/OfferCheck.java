package org.alphadelta.node.bootstrap;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.protocol.genesis.ChunkRequests;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.History;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.proof.StateSnapshot;
import org.alphadelta.protocol.ledger.sync.AncestorSearch;
import org.alphadelta.protocol.ledger.sync.PairSnapshot;
import org.alphadelta.protocol.wire.StateMessage;
import org.alphadelta.storage.genesis.TrustStore;

/**
 * Judges the snapshots that peers offer by the node's {@link Trust}, and fetches the proofs that
 * link them to a checkpoint.
 */
final class OfferCheck {
  sealed interface Verdict {}

  record Proven() implements Verdict {}

  /** No peer has proven yet that this block precedes the next checkpoint. */
  record Unlinked(Header header) implements Verdict {}

  record Refuted(Rejection why) implements Verdict {}

  private final TrustStore trust;
  private final GenesisPairId pair;
  private final HistorySearch history;
  private final Map<ChainId, AncestorSearch<PeerConnection>> searches = new LinkedHashMap<>();

  private long nowMillis;

  OfferCheck(TrustStore trust, GenesisPairId pair, HistorySearch history) {
    this.trust = trust;
    this.pair = pair;
    this.history = history;
  }

  /** Returns whether a snapshot claims validator changes that no peer has proven yet. */
  boolean claimsUnprovenChanges(PairSnapshot snapshot) {
    return Stream.of(ChainKind.values())
        .anyMatch(
            kind -> snapshot.validatorChangesNeededToVerify(kind) > proofs(kind).changes().size());
  }

  /** Runs every check that needs no ancestor proof. Returns the reason if the snapshot is false. */
  Optional<Rejection> verify(PairSnapshot snapshot) {
    return snapshot
        .check(proofs(ChainKind.ALPHA).trust(), proofs(ChainKind.DELTA).trust())
        .or(() -> recordAndCheckHistory(snapshot.alpha()))
        .or(() -> recordAndCheckHistory(snapshot.delta()));
  }

  private Optional<Rejection> recordAndCheckHistory(StateSnapshot snapshot) {
    History claim = claimedHistory(snapshot);
    return trust
        .updateAndSave(known -> known.withPeerHistory(claim))
        .check(claim, snapshot.header())
        .filter(why -> !(why instanceof Trust.BeforeCheckpoint) && !(why instanceof Dispute));
  }

  /** Judges a verified snapshot by all that is known now. */
  Verdict checkAgainstCheckpoints(PairSnapshot snapshot) {
    Verdict alpha = checkAgainstCheckpoints(snapshot.alpha());
    Verdict delta = checkAgainstCheckpoints(snapshot.delta());
    return alpha instanceof Proven || delta instanceof Refuted ? delta : alpha;
  }

  private Verdict checkAgainstCheckpoints(StateSnapshot snapshot) {
    Header header = snapshot.header();
    Trust now = trust.get();
    Optional<Rejection> doubt = now.check(claimedHistory(snapshot), header);
    if (doubt.isEmpty()) {
      return new Proven();
    }
    if (!(doubt.get() instanceof Trust.BeforeCheckpoint)) {
      return new Refuted(doubt.get());
    }
    BlockId checkpoint = now.findTrustedBlockFrom(header.chain(), header.height()).orElseThrow();
    return searches
        .computeIfAbsent(header.chain(), AncestorSearch::new)
        .findHashOrSetGoal(header.height(), checkpoint)
        .<Verdict>map(
            hash ->
                hash.equals(header.hash())
                    ? new Proven()
                    : new Refuted(
                        Rejection.of(
                            "snapshot-unlinked",
                            lenientFormat(
                                "The snapshot's block %s of %s is no ancestor of block %s.",
                                header.height(), header.chain(), checkpoint.height()))))
        .orElse(new Unlinked(header));
  }

  private History claimedHistory(StateSnapshot snapshot) {
    return History.of(
        snapshot.header().chain(), changesUpTo(snapshot), snapshot.split().map(SplitProof::header));
  }

  /** Returns the validator changes that lead to a verified snapshot. */
  List<CommitteeChange> changesUpTo(StateSnapshot snapshot) {
    return proofs(snapshot.header().chain().kind())
        .changes()
        .subList(0, snapshot.countValidatorChanges());
  }

  private ChangeSearch.Proofs proofs(ChainKind kind) {
    return history.proofs(pair.chain(kind));
  }

  /** Advances time by one tick, and asks for the missing proofs. */
  void tick(Collection<PeerConnection> peers) {
    nowMillis += ChunkRequests.TICK_MILLIS;
    for (AncestorSearch<PeerConnection> search : searches.values()) {
      search
          .takeDueRequests(peers, nowMillis)
          .forEach(ask -> ask.peer().send(new StateMessage.AncestorRequest(ask.query())));
    }
  }

  /** Handles an ancestor proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> onAncestorResponse(
      PeerConnection from, StateMessage.AncestorResponse response) {
    return Optional.ofNullable(searches.get(response.query().chain()))
        .flatMap(search -> search.onResponse(from, response.query(), response.proof()));
  }

  void onPeerDisconnected(PeerConnection peer) {
    searches.values().forEach(search -> search.onPeerLeft(peer));
  }
}
