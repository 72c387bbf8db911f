package org.alphadelta.signer.guard;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Certificates;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusRejections;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.signer.CertifiedHeader;

/**
 * The committee that a signer follows on one chain, and the evidence that it demands from that
 * committee. Each check is pure, and throws {@link SignerRefused} if it fails.
 *
 * @param number how many blocks have changed the committee before
 */
record CommitteeEpoch(ChainId chain, int number, Committee committee, SignatureVerifier verifier) {
  /** Checks that this committee has made a block final. */
  void requireCertified(Header header, CommitCertificate certificate) {
    require(
        header.chain().equals(chain)
            && header.epoch() == number
            && certificate.height() == header.height()
            && certificate.value().equals(header.hash())
            && Certificates.verify(certificate, chain, committee, verifier).isEmpty(),
        "signer-uncertified",
        "Block %s of %s is not certified by the committee that the signer follows.",
        header.height(),
        chain);
  }

  /** Checks the evidence for a message above the watermark, and returns the memory with it. */
  HeightMemory verifyJustificationAndExtendMemory(
      SignRecord state, SignRequest request, Optional<CertifiedHeader> parent) {
    Position at = request.position();
    long finalHeight = state.memory().finalHeight();
    if (at.height() <= finalHeight) {
      // Another node of the validator has shown a later block, so this one has only lost a race.
      throw new SignerRefused(
          ConsensusRejections.belowWatermark(
              at, new Position(finalHeight + 1, 0, SigningStep.NONE)));
    }
    require(
        committee.contains(request.message().author()),
        "signer-no-member",
        "The key %s is not in the committee that the signer follows on %s.",
        request.message().author().brief(),
        chain);
    HeightMemory memory = state.memory();
    if (at.height() != memory.finalHeight() + 1) {
      memory = memory.forHeightAfter(requireParent(at.height(), parent));
    }
    if (at.round() > (at.height() == state.watermark().height() ? state.watermark().round() : 0)) {
      require(
          hasRoundBegun(at, request.roundVotes()),
          "signer-round-unproven",
          "No votes show that round %s of height %s has begun on %s.",
          at.round(),
          at.height(),
          chain);
      memory = memory.withRoundVotes(request.roundVotes());
    }
    if (request.message() instanceof OwnMessage.OfProposal own) {
      requireValidProposal(own, request.polka(), memory);
    }
    if (at.step() == SigningStep.PRECOMMIT) {
      // Others may wait for the prevote, and it could not be signed afterwards.
      require(
          state.watermark().equals(new Position(at.height(), at.round(), SigningStep.PREVOTE)),
          "signer-prevote-skipped",
          "The vote at %s on %s does not follow a prevote.",
          at,
          chain);
      return request.vote().flatMap(Vote::value).isPresent()
          ? memory.withLock(requirePolka(request, at.round()))
          : memory;
    }
    request
        .vote()
        .flatMap(memory::findConflictingLock)
        .ifPresent(lock -> requirePolka(request, lock.round()));
    return memory;
  }

  /** Peers disconnect the sender of a proposal that is out of turn or has a false valid round. */
  private void requireValidProposal(
      OwnMessage.OfProposal own, Optional<PolkaCertificate> polka, HeightMemory memory) {
    BlockProposal proposal = own.proposal();
    require(
        Proposers.ROTATING
            .proposer(proposal.height(), proposal.round(), committee)
            .equals(own.author()),
        "signer-out-of-turn",
        "This validator is not the proposer of round %s at height %s of %s.",
        proposal.round(),
        proposal.height(),
        chain);
    require(
        proposal.validRound().isEmpty()
            || polka
                .filter(shown -> provesValidRound(shown, proposal))
                .filter(this::isGenuine)
                .isPresent(),
        "signer-polka-missing",
        "The proposal at %s on %s needs a polka for its block in its valid round, which must be earlier.",
        own.position(),
        chain);
    require(
        !memory.isProposalIgnoringLock(own),
        "signer-locked",
        "The proposal at %s on %s ignores the validator's lock.",
        own.position(),
        chain);
  }

  private static boolean provesValidRound(PolkaCertificate polka, BlockProposal proposal) {
    return polka.height() == proposal.height()
        && polka.value().equals(proposal.value())
        && proposal.validRound().equals(Optional.of(polka.round()))
        && polka.round() < proposal.round();
  }

  /** A block that ends the epoch proves no later height, so withholding a split gains nothing. */
  private CommitCertificate requireParent(long height, Optional<CertifiedHeader> shown) {
    Optional<CertifiedHeader> parent =
        shown
            .filter(block -> block.header().height() == height - 1)
            .filter(block -> !block.header().changesCommittee());
    require(
        parent.isPresent(),
        "signer-height-unproven",
        "No certified block shows that height %s is next on %s.",
        height,
        chain);
    requireCertified(parent.orElseThrow().header(), parent.orElseThrow().certificate());
    return parent.orElseThrow().certificate();
  }

  /**
   * A quorum has precommitted in the round before, or a third is in this round (paper lines 47,
   * 55).
   */
  private boolean hasRoundBegun(Position at, List<SignedVote> votes) {
    long ended =
        countVoters(
            votes, vote -> vote.round() == at.round() - 1 && vote.type() == VoteType.PRECOMMIT);
    long present = countVoters(votes, vote -> vote.round() == at.round());
    return (Quorum.isConsensusQuorum(ended, committee.size())
            || Quorum.exceedsOneThird(present, committee.size()))
        && votes.stream().allMatch(signed -> isGenuine(signed, at.height()));
  }

  private static long countVoters(List<SignedVote> votes, Predicate<Vote> counts) {
    return votes.stream()
        .map(SignedVote::vote)
        .filter(counts)
        .map(Vote::validator)
        .distinct()
        .count();
  }

  private boolean isGenuine(SignedVote signed, long height) {
    Vote vote = signed.vote();
    return vote.height() == height
        && committee.contains(vote.validator())
        && signed.hasValidSignature(chain, verifier);
  }

  private boolean isGenuine(PolkaCertificate polka) {
    return Certificates.verify(polka, chain, committee, verifier, vote -> false).isEmpty();
  }

  private PolkaCertificate requirePolka(SignRequest request, int since) {
    Optional<PolkaCertificate> polka = request.polkaSince(since).filter(this::isGenuine);
    require(
        polka.isPresent(),
        "signer-polka-missing",
        "The vote at %s on %s needs a polka for its block in round %s or later.",
        request.position(),
        chain,
        since);
    return polka.orElseThrow();
  }

  static void require(boolean holds, String code, String message, Object... values) {
    if (!holds) {
      throw new SignerRefused(Rejection.of(code, lenientFormat(message, values)));
    }
  }
}
