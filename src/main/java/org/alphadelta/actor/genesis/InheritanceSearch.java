package org.alphadelta.actor.genesis;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.Inheritance;
import org.alphadelta.genesis.Inheritance.FromFirstBlock;
import org.alphadelta.genesis.Inheritance.FromSource;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.log.LogCode;
import org.alphadelta.wire.StateMessage;

/**
 * Asks peers which accounts one chain inherits, and decides which proof to believe. In order of
 * preference:
 *
 * <ol>
 *   <li>Block 1 of the chain itself, which its own committee has certified.
 *   <li>The proof that this node already serves.
 *   <li>A peer's proof from the source chains, but only if this validator is in the new committee,
 *       because block 1 may need its vote. The keys that signed such a proof are retired and may
 *       have leaked. So it must name the activation block of the upgrade certificate, if this node
 *       holds one. If peers prove different roots, a root counts only if more than a third of the
 *       new committee offers it.
 * </ol>
 */
final class InheritanceSearch {
  /** The number of timer ticks between two requests to a peer, until block 1 is known. */
  static final int ASK_TICKS = 10;

  /** The number of ticks that peers have to contradict a proof from the source chains. */
  static final int OBJECTION_TICKS = 10;

  private final NodeEnvironment environment;
  private final GenesisPair pair;
  private final ChainId chain;
  private final boolean member;
  private final Set<PeerConnection> unanswered = new HashSet<>();

  /** The newest valid proof from the source chains that each connected peer has sent. */
  private final Map<PeerConnection, FromSource> offers = new LinkedHashMap<>();

  private Optional<UpgradeCertificate> certificate = Optional.empty();
  private Optional<Inheritance> firstBlock = Optional.empty();
  private Optional<Inheritance> own = Optional.empty();
  private Optional<Inheritance> chosen = Optional.empty();
  private long chosenAt;
  private long ticks;

  InheritanceSearch(NodeEnvironment environment, GenesisPair pair, ChainKind kind) {
    this.environment = environment;
    this.pair = pair;
    this.chain = pair.id().chain(kind);
    this.member = environment.validatorIn(pair.committee()).isPresent();
  }

  GenesisPair pair() {
    return pair;
  }

  /** Returns the best proof so far. Its tree is worth downloading. */
  Optional<Inheritance> chosen() {
    return chosen;
  }

  /** Returns the proof from which the chain may start. */
  Optional<Inheritance> settled() {
    return chosen.filter(proof -> firstBlock.isPresent() || ticks - chosenAt >= OBJECTION_TICKS);
  }

  /** Sets the upgrade certificates that this node has verified. */
  void certified(List<UpgradeCertificate> held) {
    certificate =
        held.stream()
            .filter(one -> UpgradeCertificates.successor(one.terms()).equals(pair.id()))
            .findFirst();
    offers.values().removeIf(proof -> contradictsCertificate(proof).isPresent());
    choose();
  }

  /** Considers the proof in this node's own files. Returns whether it is new and valid. */
  boolean stored(Inheritance proof) {
    if (own.equals(Optional.of(proof)) || check(proof).isPresent()) {
      return false;
    }
    own = Optional.of(proof);
    firstBlock = firstBlock.or(() -> own.filter(FromFirstBlock.class::isInstance));
    choose();
    return true;
  }

  /** Advances time by one tick. Returns whether it is time to {@link #ask} again. */
  boolean tick() {
    return ++ticks % ASK_TICKS == 0;
  }

  /** Asks these peers, except those that have not answered the last request. */
  void ask(Collection<PeerConnection> peers) {
    for (PeerConnection peer : peers) {
      if (firstBlock.isEmpty() && unanswered.add(peer)) {
        peer.send(new StateMessage.InheritanceRequest(chain));
      }
    }
  }

  /**
   * Handles a peer's response. Returns the reason if it is invalid and the peer should be dropped.
   * Only one response is read per request.
   */
  Optional<Rejection> offered(PeerConnection from, Bytes content) {
    if (!unanswered.remove(from) || content.isEmpty()) {
      return Optional.empty();
    }
    return switch (Inheritance.CODEC.decode(content)) {
      case Decoded.Malformed<Inheritance>(var malformed) -> Optional.of(malformed);
      case Decoded.Ok<Inheritance>(Inheritance proof) ->
          proof.equals(offers.get(from)) ? Optional.empty() : take(from, proof);
    };
  }

  private Optional<Rejection> take(PeerConnection from, Inheritance proof) {
    Optional<Rejection> wrong = check(proof);
    if (wrong.isEmpty()) {
      switch (proof) {
        case FromFirstBlock first -> firstBlock = firstBlock.or(() -> Optional.of(first));
        case FromSource source -> offers.put(from, source);
      }
      choose();
      warnIfDisputed();
    }
    return wrong;
  }

  private Optional<Rejection> check(Inheritance proof) {
    if (proof.kind() != chain.kind()) {
      return Optional.of(
          Rejection.of("inheritance-other-chain", "The proof is not for " + chain + "."));
    }
    return contradictsCertificate(proof).or(() -> proof.check(pair, environment.verifier()));
  }

  private Optional<Rejection> contradictsCertificate(Inheritance proof) {
    return certificate
        .filter(
            upgrade ->
                proof instanceof FromSource source
                    && !source.activation().header().equals(upgrade.activation()))
        .map(
            upgrade ->
                Rejection.of(
                    "inheritance-other-activation",
                    "The proof names another activation block than the upgrade certificate."));
  }

  void closed(PeerConnection connection) {
    unanswered.remove(connection);
    offers.remove(connection);
    choose();
  }

  private void choose() {
    Optional<Inheritance> best = firstBlock.or(() -> own).or(this::believedOffer);
    if (!best.map(Inheritance::root).equals(chosen.map(Inheritance::root))) {
      chosenAt = ticks;
    }
    chosen = best;
  }

  private Optional<FromSource> believedOffer() {
    if (!member) {
      return Optional.empty();
    }
    List<Hash> roots = offeredRoots();
    return roots.stream()
        .filter(root -> roots.size() == 1 || isOfferedByAnHonestMember(root))
        .flatMap(root -> offers.values().stream().filter(proof -> proof.root().equals(root)))
        .findFirst();
  }

  private List<Hash> offeredRoots() {
    return offers.values().stream().map(FromSource::root).distinct().toList();
  }

  private boolean isOfferedByAnHonestMember(Hash root) {
    Committee committee = pair.committee();
    long members =
        offers.entrySet().stream()
            .filter(offer -> offer.getValue().root().equals(root))
            .flatMap(offer -> offer.getKey().keyIn(committee).stream())
            .distinct()
            .count();
    return Quorum.oneHonest(members, committee.size());
  }

  private void warnIfDisputed() {
    List<Hash> roots = offeredRoots();
    if (roots.size() > 1) {
      LogCode.GENESIS_INHERITANCE_DISPUTED.log(
          "the previous committee's keys have certified {} different sets of accounts for {}",
          roots.size(),
          chain);
    }
  }
}
