package org.alphadelta.protocol.consensus.message;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;

/**
 * Verifies commit and polka certificates against the committee of their height (consensus rule 16).
 * Membership and weight are checked before any signature. Duplicate signers are already rejected by
 * the certificates' constructors.
 */
public final class Certificates {
  /** The size limit of a certificate in bytes, enough for a signature from every member. */
  public static final int MAX_BYTES = 32 * 1024;

  private Certificates() {}

  /**
   * Verifies a commit certificate. Returns empty if it proves that the committee decided its value.
   */
  public static Optional<Rejection> verify(
      CommitCertificate certificate,
      ChainId chain,
      Committee committee,
      SignatureVerifier verifier) {
    return checkMembershipAndQuorum(certificate.signatures(), committee)
        .or(() -> checkSignatures(certificate::votes, chain, verifier));
  }

  /**
   * Verifies a polka certificate, and returns empty if it is valid.
   *
   * @param held tells whether this node has already verified a vote; the signature of such a vote
   *     is not verified again
   */
  public static Optional<Rejection> verify(
      PolkaCertificate certificate,
      ChainId chain,
      Committee committee,
      SignatureVerifier verifier,
      Predicate<SignedVote> held) {
    return checkMembershipAndQuorum(certificate.signatures(), committee)
        .or(
            () ->
                checkSignatures(() -> certificate.votes().filter(held.negate()), chain, verifier));
  }

  private static Optional<Rejection> checkMembershipAndQuorum(
      List<VoteSignature> signatures, Committee committee) {
    for (VoteSignature one : signatures) {
      if (!committee.contains(one.validator())) {
        return Optional.of(ConsensusRejections.unknownSigner(one.validator()));
      }
    }
    if (!Quorum.isConsensusQuorum(signatures.size(), committee.size())) {
      return Optional.of(
          ConsensusRejections.tooLittleWeight(
              signatures.size(), Quorum.agreementNeeded(committee.size())));
    }
    return Optional.empty();
  }

  private static Optional<Rejection> checkSignatures(
      Supplier<Stream<SignedVote>> signed, ChainId chain, SignatureVerifier verifier) {
    if (verifier.equals(SignatureVerifier.VOUCHED)) {
      return Optional.empty();
    }
    List<SignedVote> votes = signed.get().toList();
    BiPredicate<SignedVote, SignatureVerifier> genuine =
        (one, by) -> one.hasValidSignature(chain, by);
    verifier.preverify(votes, genuine);
    for (SignedVote one : votes) {
      if (!genuine.test(one, verifier)) {
        return Optional.of(ConsensusRejections.badCertificateSignature(one.vote().validator()));
      }
    }
    return Optional.empty();
  }
}
