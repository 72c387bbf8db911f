package org.alphadelta.protocol.consensus.engine;

import java.util.Optional;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;

/** Verifies the proposals, votes and certificates that peers send or a remote signer recalls. */
record MessageProofs(ChainId chain, SignatureVerifier verifier) {
  /**
   * Checks a proposal without verifying signatures. It must come from the round's proposer, its
   * valid round must be earlier than its round, and any attached polka certificate must match it.
   * Returns the first problem found.
   */
  Optional<Rejection> checkProposalForm(HeightState height, SignedProposal signed) {
    BlockProposal proposal = signed.proposal();
    PublicKey proposer = height.driver.proposer(proposal.round());
    if (!proposer.equals(proposal.proposer())) {
      return Optional.of(ConsensusRejections.notTheProposer(proposal.proposer(), proposer));
    }
    Optional<Rejection> later =
        proposal
            .validRound()
            .filter(vr -> vr >= proposal.round())
            .map(vr -> ConsensusRejections.badValidRound(vr, proposal.round()));
    return later.or(() -> checkPolkaMatches(height, signed));
  }

  private static Optional<Rejection> checkPolkaMatches(HeightState height, SignedProposal signed) {
    BlockProposal proposal = signed.proposal();
    return signed
        .polka()
        .filter(
            p ->
                p.height() != height.number
                    || proposal.validRound().filter(vr -> vr == p.round()).isEmpty()
                    || !p.value().equals(proposal.value()))
        .map(p -> ConsensusRejections.polkaMismatchesProposal());
  }

  Optional<Rejection> checkSignatures(HeightState height, SignedProposal signed) {
    BlockProposal proposal = signed.proposal();
    if (!signed.hasValidSignature(chain, verifier)) {
      return Optional.of(ConsensusRejections.badSignature(proposal.proposer()));
    }
    if (signed.polka().isEmpty() || findKnownPolka(height, proposal).isPresent()) {
      return Optional.empty();
    }
    return checkSignatures(height, signed.polka().get());
  }

  /**
   * Returns the proposal with a polka certificate that is known to be valid. If this node already
   * has a polka for the proposal's block and valid round, it does not verify the certificate
   * attached to the proposal. This method replaces that unverified certificate with the one that
   * the node has.
   */
  SignedProposal withKnownPolka(HeightState height, SignedProposal signed) {
    return new SignedProposal(
        signed.proposal(),
        signed.signature(),
        findKnownPolka(height, signed.proposal()).or(signed::polka));
  }

  private static Optional<PolkaCertificate> findKnownPolka(
      HeightState height, BlockProposal proposal) {
    return proposal.validRound().flatMap(vr -> height.driver.findPolka(vr, proposal.value()));
  }

  Optional<Rejection> checkSignatures(HeightState height, PolkaCertificate certificate) {
    return Certificates.verify(
        certificate, chain, height.committee, verifier, height.driver::contains);
  }

  Optional<Rejection> checkSignatures(HeightState height, CommitCertificate certificate) {
    return Certificates.verify(certificate, chain, height.committee, verifier);
  }

  /**
   * Returns why a peer would refuse a message. Of an earlier height, only the signature is checked.
   */
  Optional<Rejection> checkOwnMessage(HeightState height, OwnMessage message) {
    if (message.position().height() == height.number) {
      if (message instanceof OwnMessage.OfProposal own) {
        SignedProposal signed =
            new SignedProposal(own.proposal(), own.signature(), Optional.empty());
        return checkProposalForm(height, signed).or(() -> checkSignatures(height, signed));
      }
      if (!height.committee.contains(message.author())) {
        return Optional.of(ConsensusRejections.notAMember(message.author()));
      }
    }
    return verifier.equals(SignatureVerifier.VOUCHED)
            || verifier.verify(message.author(), message.signingBytes(chain), message.signature())
        ? Optional.empty()
        : Optional.of(ConsensusRejections.badSignature(message.author()));
  }

  boolean hasValidSignature(SignedVote signed) {
    return signed.hasValidSignature(chain, verifier);
  }
}
