package org.alphadelta.chaos.behavior;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.node.runtime.BoundedMap;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightAnswer;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightQuery;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.PolkaMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ProposalMessage;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueRequest;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.ValueResponse;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.VoteSignature;

/**
 * Keeps the two faces of a Byzantine node apart on one chain. The honest node inside would stop if
 * it saw a signature of its key that it did not make (consensus rule 25). It would also give away,
 * in its answers and polkas, the votes that a behaviour has withheld from a peer.
 */
public final class SelfFilter {
  private static final int MAX_SIGNATURES = 256;

  private final List<PublicKey> keys;

  private final BoundedMap<Signature, Fate> own = new BoundedMap<>(MAX_SIGNATURES);

  /** What the behaviours have done with a recent signature of the honest node. */
  private static final class Fate {
    final Set<String> passedTo = new HashSet<>();
    final Set<String> withheldFrom = new HashSet<>();
    boolean isReplaced;
  }

  SelfFilter(List<PublicKey> keys) {
    this.keys = keys;
  }

  /** Notes that the honest node wants to send its vote or proposal, which has not passed yet. */
  void recordOffered(ConsensusMessage message, String peer) {
    signatureOf(message)
        .filter(one -> own.get(one).isEmpty())
        .ifPresent(one -> own.put(one, new Fate()));
    findFate(message).ifPresent(fate -> fate.withheldFrom.add(peer));
  }

  /** Notes that the message has left for a peer, or another one in its place. */
  void recordSent(ConsensusMessage message, String peer, boolean isReplaced) {
    findFate(message)
        .ifPresent(
            fate -> {
              if (isReplaced) {
                fate.isReplaced = true;
              } else {
                fate.passedTo.add(peer);
                fate.withheldFrom.remove(peer);
              }
            });
  }

  /** Returns whether sending this vote or proposal to the peer would undo a replacement. */
  boolean wasReplaced(ConsensusMessage message, String peer) {
    return findFate(message)
        .filter(fate -> fate.isReplaced && !fate.passedTo.contains(peer))
        .isPresent();
  }

  private Optional<Fate> findFate(ConsensusMessage message) {
    return signatureOf(message).flatMap(own::get);
  }

  private static Optional<Signature> signatureOf(ConsensusMessage message) {
    return switch (message) {
      case VoteMessage m -> Optional.of(m.vote().signature());
      case ProposalMessage m -> Optional.of(m.proposal().signature());
      default -> Optional.empty();
    };
  }

  /** Removes the signatures of this key that the honest node has not made. */
  Optional<ConsensusMessage> withoutForgedOwnSignatures(ConsensusMessage message, int quorum) {
    return withoutSignatures(keys, signature -> own.get(signature).isEmpty(), quorum, message);
  }

  /**
   * Removes from an answer or a polka, also that of a proposal, the own signatures that no
   * behaviour has let pass.
   *
   * @param isAttacking whether behaviours have begun, and the calm has not ended them. Otherwise
   *     only replaced signatures stay secret.
   */
  Optional<ConsensusMessage> withoutWithheldSignatures(
      ConsensusMessage message, String peer, int quorum, boolean isAttacking) {
    Optional<Signature> offered = signatureOf(message);
    Predicate<Fate> isSecret =
        fate ->
            !fate.passedTo.contains(peer)
                && (fate.isReplaced || (isAttacking && !fate.withheldFrom.isEmpty()));
    return withoutSignatures(
        keys,
        one ->
            !offered.equals(Optional.of(one))
                && own.get(one).map(isSecret::test).orElse(isAttacking),
        quorum,
        message);
  }

  /** Removes the unwanted signatures of a key. A polka survives if it still has a quorum. */
  public static Optional<ConsensusMessage> withoutSignatures(
      PublicKey key, Predicate<Signature> unwanted, int quorum, ConsensusMessage message) {
    return withoutSignatures(List.of(key), unwanted, quorum, message);
  }

  private static Optional<ConsensusMessage> withoutSignatures(
      List<PublicKey> keys, Predicate<Signature> unwanted, int quorum, ConsensusMessage message) {
    Sieve sieve = new Sieve(keys, unwanted, quorum);
    return switch (message) {
      case VoteMessage m -> sieve.passes(m.vote()) ? Optional.of(m) : Optional.empty();
      case ProposalMessage m ->
          sieve.filterSignatures(m.proposal()).map(p -> new ProposalMessage(p, m.body()));
      case PolkaMessage m -> sieve.filterSignatures(m.certificate()).map(PolkaMessage::new);
      case HeightAnswer m ->
          Optional.of(
              new HeightAnswer(
                  m.height(),
                  m.proposals().stream().flatMap(p -> sieve.filterSignatures(p).stream()).toList(),
                  m.votes().stream().filter(sieve::passes).toList(),
                  m.polkas().stream().flatMap(p -> sieve.filterSignatures(p).stream()).toList()));
      case ValueRequest m -> Optional.of(m);
      case ValueResponse m -> Optional.of(m);
      case HeightQuery m -> Optional.of(m);
    };
  }

  private record Sieve(List<PublicKey> keys, Predicate<Signature> unwanted, int quorum) {
    boolean passes(PublicKey signer, Signature signature) {
      return !keys.contains(signer) || !unwanted.test(signature);
    }

    boolean passes(SignedVote signed) {
      return passes(signed.vote().validator(), signed.signature());
    }

    Optional<SignedProposal> filterSignatures(SignedProposal signed) {
      return Optional.of(signed)
          .filter(p -> passes(p.proposal().proposer(), p.signature()))
          .map(
              p ->
                  new SignedProposal(
                      p.proposal(), p.signature(), p.polka().flatMap(this::filterSignatures)));
    }

    Optional<PolkaCertificate> filterSignatures(PolkaCertificate polka) {
      List<VoteSignature> kept =
          polka.signatures().stream().filter(s -> passes(s.validator(), s.signature())).toList();
      return kept.size() >= Math.min(quorum, polka.signatures().size())
          ? Optional.of(new PolkaCertificate(polka.height(), polka.round(), polka.value(), kept))
          : Optional.empty();
    }
  }
}
