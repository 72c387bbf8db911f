package org.alphadelta.node.bootstrap;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.AncestorProof;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.ChunkRequests;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.Inheritance.FromFirstBlock;
import org.alphadelta.protocol.genesis.Inheritance.FromSource;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.sync.AncestorSearch;
import org.alphadelta.protocol.wire.StateMessage;

/**
 * Asks peers which accounts one chain inherits, and decides which proof to believe. In order of
 * preference:
 *
 * <ol>
 *   <li>Block 1 of the chain itself. Its signers may have left since, so a proof must link it to
 *       the chain's first checkpoint, if there is one.
 *   <li>The proof from the source chains that this node already serves.
 *   <li>Such a proof from peers, but only if this validator is in the new committee, because block
 *       1 may need its vote. Any former committee can sign one, even before the upgrade. So more
 *       than a third of the new committee must offer its root, and the chain must have no
 *       checkpoint.
 * </ol>
 */
final class InheritanceSearch {
  /** The number of timer ticks between two requests to a peer, until block 1 is known. */
  static final int ASK_TICKS = 10;

  /** The number of timer ticks between two repetitions of the requests that have no response. */
  private static final int REPEAT_TICKS = 100;

  private final NodeEnvironment environment;
  private final GenesisPair pair;
  private final ChainId chain;
  private final boolean member;
  private final Set<PeerConnection> peers;
  private final Poll poll;

  private final MemberOffers members;
  private final AncestorSearch<PeerConnection> ancestors;

  /** A validly signed proof. {@code digest} is the hash of its encoding. */
  private record Offer(Hash digest, Hash root, Optional<Inheritance> firstBlock) {}

  /** The newest offer of each connected peer. */
  private final Map<PeerConnection, Offer> offers = new LinkedHashMap<>();

  /**
   * A proof from the source chains can have megabytes, so only one is kept. Peers are asked again
   * anyway.
   */
  private Optional<Inheritance> vouched = Optional.empty();

  private Optional<Inheritance> own = Optional.empty();
  private Optional<Inheritance> chosen = Optional.empty();

  private long ticks;

  InheritanceSearch(
      NodeEnvironment environment, GenesisPair pair, ChainKind kind, Set<PeerConnection> peers) {
    this.environment = environment;
    this.pair = pair;
    this.chain = pair.id().chain(kind);
    this.peers = peers;
    this.poll =
        new Poll(peer -> new StateMessage.InheritanceRequest(chain), ASK_TICKS, REPEAT_TICKS);
    this.members = new MemberOffers(environment, pair);
    this.ancestors = new AncestorSearch<>(chain);
    this.member = environment.validatorIn(pair.committee()).isPresent();
  }

  /** Returns the proof from which the chain may start. */
  Optional<Inheritance> chosenProof() {
    return chosen;
  }

  /** Names what this node lacks, for the operator. */
  String describeMissing() {
    if (chosen.isPresent()) {
      return "a peer that serves the accounts that " + chain + " inherits";
    }
    String block = "block 1 of " + chain;
    return firstTrustCheckpoint()
        .map(known -> block + ", and a proof that it precedes block " + known.height())
        .orElseGet(
            () ->
                member
                    ? block + ", or the same inherited accounts from " + members.describeMissing()
                    : block);
  }

  /** Considers the proof in this node's own files. Returns whether it is new and valid. */
  boolean tryAdoptStoredProof(Inheritance proof) {
    if (own.equals(Optional.of(proof)) || verifyProof(proof).isPresent()) {
      return false;
    }
    own = Optional.of(proof);

    chooseProof();
    return true;
  }

  void tick() {
    ticks++;
    chooseProof();
    requestAncestorProofs();
    if (chosen.filter(FromFirstBlock.class::isInstance).isEmpty()) {
      poll.tick(peers);
    }
  }

  private void requestAncestorProofs() {
    ancestors
        .takeDueRequests(peers, ticks * ChunkRequests.TICK_MILLIS)
        .forEach(ask -> ask.peer().send(new StateMessage.AncestorRequest(ask.query())));
  }

  /** Handles an ancestor proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> onAncestorResponse(
      PeerConnection from, StateMessage.AncestorResponse response) {
    Optional<Rejection> wrong = ancestors.onResponse(from, response.query(), response.proof());
    requestAncestorProofs();
    return wrong;
  }

  /** Handles a peer's proof. Returns the reason if the peer should be dropped. */
  Optional<Rejection> onOffer(PeerConnection from, Bytes content) {
    if (!poll.tryAcceptAnswer(from) || content.isEmpty()) {
      return Optional.empty();
    }
    return switch (Inheritance.CODEC.decode(content)) {
      case Decoded.Malformed<Inheritance>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<Inheritance>(Inheritance proof) ->
          verifyAndRecordOffer(from, proof, Sha256.plain(content));
    };
  }

  private Optional<Rejection> verifyAndRecordOffer(
      PeerConnection from, Inheritance proof, Hash digest) {
    Offer before = offers.get(from);
    Optional<Rejection> wrong =
        before != null && before.digest().equals(digest)
            ? checkAgainstTrust(proof)
            : verifyProof(proof);
    if (wrong.isEmpty()) {
      offers.put(
          from,
          new Offer(
              digest, proof.root(), Optional.of(proof).filter(FromFirstBlock.class::isInstance)));
      members.add(from, proof.root());
      if (proof instanceof FromSource && isCorroborated(proof)) {
        vouched = Optional.of(proof);
      }
      warnIfDisputed();
    }
    return wrong;
  }

  private Optional<Rejection> verifyProof(Inheritance proof) {
    if (proof.kind() != chain.kind()) {
      return Optional.of(
          Rejection.of("inheritance-other-chain", "The proof is not for " + chain + "."));
    }
    return checkAgainstTrust(proof).or(() -> proof.check(pair, environment.verifier()));
  }

  /** Checks a proof against what this node knows now. This verifies no signature. */
  private Optional<Rejection> checkAgainstTrust(Inheritance proof) {
    return switch (proof) {
      case FromSource source ->
          checkAgainstCertificate(source)
              .or(() -> environment.trust().get().checkAgainstPinsAndOwnHistory(source.history()));
      case FromFirstBlock first ->
          firstTrustCheckpoint()
              .flatMap(
                  known ->
                      ancestors
                          .findHashOrSetGoal(1, known)
                          .filter(hash -> !hash.equals(first.header().hash()))
                          .map(hash -> AncestorProof.notAncestor(first.header(), known)));
    };
  }

  private Optional<BlockId> firstTrustCheckpoint() {
    return environment.trust().get().findTrustedBlockFrom(chain, 1);
  }

  private Optional<Rejection> checkAgainstCertificate(FromSource source) {
    return environment.trust().get().undisputedCertificates().stream()
        .filter(upgrade -> UpgradeCertificates.successor(upgrade.terms()).equals(pair.id()))
        .findFirst()
        .filter(upgrade -> !source.activation().header().equals(upgrade.activation()))
        .map(
            upgrade ->
                Rejection.of(
                    "inheritance-other-activation",
                    "The proof names another activation block than the upgrade certificate."));
  }

  void onPeerDisconnected(PeerConnection connection) {
    poll.onPeerDisconnected(connection);
    offers.remove(connection);
    ancestors.onPeerLeft(connection);
  }

  /** Judges the present choice again too, because a checkpoint or a dispute may be new. */
  private void chooseProof() {
    chosen =
        environment.trust().get().findDispute(chain).isPresent()
            ? Optional.empty()
            : Stream.of(
                    own.stream(),
                    chosen.stream(),
                    vouched.stream(),
                    offers.values().stream().flatMap(offer -> offer.firstBlock().stream()))
                .flatMap(proofs -> proofs)
                .sorted(Comparator.comparing(FromSource.class::isInstance))
                .filter(proof -> isCorroborated(proof) && checkAgainstTrust(proof).isEmpty())
                .findFirst();
  }

  private boolean isCorroborated(Inheritance proof) {
    return switch (proof) {
      case FromFirstBlock first ->
          firstTrustCheckpoint()
              .map(known -> ancestors.findHashOrSetGoal(1, known).isPresent())
              .orElse(true);
      case FromSource source ->
          own.equals(Optional.of(proof))
              || (member
                  && members.isOfferedByHonestMember(source.root())
                  && firstTrustCheckpoint().isEmpty());
    };
  }

  private void warnIfDisputed() {
    List<Hash> roots = offers.values().stream().map(Offer::root).distinct().toList();
    if (roots.size() > 1) {
      LogCode.GENESIS_INHERITANCE_DISPUTED.log(
          "peers offer signed proofs of {} different sets of accounts for {}", roots.size(), chain);
    }
  }
}
