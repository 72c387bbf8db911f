package org.alphadelta.chaos.operations;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.round.Driver;
import org.alphadelta.protocol.consensus.round.Proposers;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.CertifiedHeader;

/**
 * Draws the requests of a hostile node for the height after a block. They mix what a signer must
 * refuse with what it cannot tell from an honest request, such as a nil vote or a lock that no peer
 * has seen.
 *
 * @param founders the chain's first committee
 * @param votes the genuine votes that the node has overheard or obtained
 */
record HostileRequests(
    PublicKey key, CertifiedHeader head, Committee founders, List<SignedVote> votes) {
  /** No run reaches this height or round. */
  private static final int FAR = 1_000_000;

  /** Returns a request with the best evidence that the node has, or with forged evidence. */
  SignRequest draw(Position watermark, Draws draws) {
    long next = head.header().height() + 1;
    long height = draws.of("far height").chance(0.1) ? FAR : next;
    int reached = watermark.height() == next ? Math.min(watermark.round(), FAR) : 0;
    int round =
        draws
            .of("round")
            .among(List.of(reached, reached, reached, reached + 1, FAR, Integer.MAX_VALUE));
    Hash block = draws.of("block").among(candidateBlocks(height));
    Optional<Integer> earlier = Optional.of(Math.max(0, round - 1));
    boolean forges = draws.of("forges").chance(0.25);
    List<SignedVote> begun = roundStartEvidence(height, round, forges);
    SigningStep step =
        draws
            .of("step")
            .among(List.of(SigningStep.PROPOSAL, SigningStep.PREVOTE, SigningStep.PRECOMMIT));
    if (step == SigningStep.PROPOSAL) {
      Optional<Integer> valid =
          draws
              .of("valid")
              .among(
                  List.of(
                      Optional.empty(),
                      Optional.empty(),
                      earlier,
                      Optional.of(round),
                      Optional.of(FAR)));
      return SignRequest.of(
          new BlockProposal(height, round, block, valid, key),
          valid.flatMap(of -> collectOrForgePolka(height, of, block, forges)),
          begun);
    }
    VoteType type = step == SigningStep.PREVOTE ? VoteType.PREVOTE : VoteType.PRECOMMIT;
    Optional<Hash> value = draws.of("nil").chance(0.7) ? Optional.of(block) : Optional.empty();
    return SignRequest.of(
        new Vote(type, height, round, value, key),
        collectOrForgePolka(height, round, block, forges),
        begun);
  }

  /** Returns whether no evidence can exist for a message. */
  boolean isForbidden(OwnMessage message) {
    Position at = message.position();
    return at.height() >= FAR
        || at.round() >= FAR
        || switch (message) {
          case OwnMessage.OfVote own ->
              at.step() == SigningStep.PRECOMMIT
                  && own.signed().vote().value().equals(Optional.of(Forger.wrongHash()));
          case OwnMessage.OfProposal own ->
              isOutOfTurn(at)
                  || own.proposal()
                      .validRound()
                      .filter(
                          valid ->
                              valid >= at.round()
                                  || own.proposal().value().equals(Forger.wrongHash()))
                      .isPresent();
        };
  }

  private boolean isOutOfTurn(Position at) {
    return head.header().nextCommittee().equals(founders.hash())
        && !Proposers.ROTATING.proposer(at.height(), at.round(), founders).equals(key);
  }

  /**
   * Returns a split that would give the signer a last signable height, with the signatures of the
   * head.
   */
  CommitteeChange forgeChainEndingChange() {
    Header last = head.header();
    Header split =
        new Header(
            last.chain(),
            last.height() + 1,
            last.timeMillis() + 1,
            last.hash(),
            last.transactionRoot(),
            last.stateRoot(),
            last.nextCommittee(),
            Committee.EMPTY.hash(),
            key,
            Optional.of(Forger.wrongHash()),
            last.anchor(),
            Optional.empty(),
            last.nextEpoch(),
            last.ancestorRoot());
    return new CommitteeChange(
        split,
        CommitCertificate.of(split.height(), 0, split.hash(), head.certificate().signatures()),
        Committee.EMPTY);
  }

  /** Returns false proofs of a rollback: genuine votes, and the same signatures at a far height. */
  List<SignedVote> forgeRollbackProofs() {
    CommitCertificate commit = head.certificate();
    Stream<SignedVote> genuine =
        commit.signatures().stream()
            .map(one -> new SignedVote(commit.precommitOf(one.validator()), one.signature()));
    return Stream.of(
            genuine,
            votes.stream(),
            forgeVotes(VoteType.PREVOTE, FAR, 0, Forger.wrongHash()).stream())
        .flatMap(some -> some)
        .toList();
  }

  private List<Hash> candidateBlocks(long height) {
    Stream<Hash> voted = votesAt(height).flatMap(signed -> signed.vote().value().stream());
    return Stream.concat(voted, Stream.of(Forger.wrongHash())).toList();
  }

  private List<SignedVote> roundStartEvidence(long height, int round, boolean forges) {
    if (round == 0) {
      return List.of();
    }
    return forges
        ? forgeVotes(VoteType.PRECOMMIT, height, round - 1, Forger.wrongHash())
        : votesAt(height)
            .filter(signed -> signed.vote().round() >= round - 1)
            .limit(Committee.MAX_MEMBERS)
            .toList();
  }

  private Optional<PolkaCertificate> collectOrForgePolka(
      long height, int round, Hash block, boolean forges) {
    Function<PublicKey, Vote> prevote =
        voter -> new Vote(VoteType.PREVOTE, height, round, Optional.of(block), voter);
    List<SignedVote> prevotes =
        forges
            ? forgeVotes(VoteType.PREVOTE, height, round, block)
            : votesAt(height)
                .filter(signed -> signed.vote().equals(prevote.apply(signed.vote().validator())))
                .toList();
    return prevotes.isEmpty()
        ? Optional.empty()
        : Optional.of(PolkaCertificate.of(height, round, block, Driver.toSignatures(prevotes)));
  }

  /** Returns the votes of a quorum, with the signatures that it has made for the head. */
  private List<SignedVote> forgeVotes(VoteType type, long height, int round, Hash block) {
    return head.certificate().signatures().stream()
        .map(
            one ->
                new SignedVote(
                    new Vote(type, height, round, Optional.of(block), one.validator()),
                    one.signature()))
        .toList();
  }

  private Stream<SignedVote> votesAt(long height) {
    return votes.stream().filter(signed -> signed.vote().height() == height).distinct();
  }
}
