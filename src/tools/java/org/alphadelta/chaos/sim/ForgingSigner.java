package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.PolkaCertificate;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.ledger.Block;

/**
 * Signs any message for a Byzantine validator, with no double-signing protection. It also forges
 * messages in the names of other validators.
 */
record ForgingSigner(SimWorld world, Signer signer, Random random) {
  /**
   * The index of a simulated key that belongs to no committee. Committees use at most the keys 0 to
   * 12.
   */
  private static final int NON_MEMBER = 15;

  ConsensusMessage.VoteMessage vote(VoteType type, long height, int round, Optional<Hash> value) {
    return under(new Vote(type, height, round, value, signer.publicKey()));
  }

  /** Returns a vote with the height, round and step of {@code like}, but for the given value. */
  ConsensusMessage.VoteMessage vote(Vote like, Optional<Hash> value) {
    return vote(like.type(), like.height(), like.round(), value);
  }

  /** Returns a vote that names another validator but carries this validator's signature. */
  ConsensusMessage.VoteMessage impersonated(Vote like, Optional<Hash> value, PublicKey victim) {
    return under(new Vote(like.type(), like.height(), like.round(), value, victim));
  }

  private ConsensusMessage.VoteMessage under(Vote vote) {
    return new ConsensusMessage.VoteMessage(
        new SignedVote(vote, signer.sign(vote.signingBytes(world.chain))));
  }

  /** Returns a proposal of the block for the given height and round, ignoring any lock. */
  ConsensusMessage proposal(long height, int round, Block block) {
    return proposal(
        new BlockProposal(height, round, block.hash(), Optional.empty(), signer.publicKey()),
        block,
        Optional.empty());
  }

  /**
   * Returns a proposal of {@code block} for the height and round of {@code like}, ignoring any
   * lock.
   */
  ConsensusMessage proposal(BlockProposal like, Block block) {
    return proposal(like.height(), like.round(), block);
  }

  /**
   * Returns a proposal of {@code block} for the height and round of {@code like}, with the given
   * valid round and polka.
   */
  ConsensusMessage proposal(
      BlockProposal like, Block block, int validRound, Optional<PolkaCertificate> polka) {
    return proposal(
        new BlockProposal(
            like.height(), like.round(), block.hash(), Optional.of(validRound), signer.publicKey()),
        block,
        polka);
  }

  private ConsensusMessage proposal(
      BlockProposal proposal, Block block, Optional<PolkaCertificate> polka) {
    Signature signature = signer.sign(proposal.signingBytes(world.chain));
    Optional<Bytes> body = Optional.of(block.canonical());
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(proposal, signature, polka), body);
  }

  /** Returns a different but equally valid block. */
  Block twin(Block block) {
    return Forgery.later(block, 1 + random.nextInt(1_000));
  }

  /**
   * Returns an invalid polka. It has too few signers, includes a non-member, or repeats this
   * validator's signature under the other members' keys.
   */
  PolkaCertificate forgedPolka(long height, int round, Hash value) {
    Signature signature =
        vote(VoteType.PREVOTE, height, round, Optional.of(value)).vote().signature();
    List<PublicKey> names =
        switch (random.nextInt(3)) {
          case 0 -> List.of(signer.publicKey());
          case 1 -> names(NON_MEMBER);
          default -> names(world.plan.validators() - 1);
        };
    return PolkaCertificate.of(
        height, round, value, names.stream().map(n -> new VoteSignature(n, signature)).toList());
  }

  /**
   * Returns the validators' public keys in index order, except that the last entry is the simulated
   * key with index {@code last}. This lets a forged polka name a key outside the committee.
   */
  private List<PublicKey> names(int last) {
    List<PublicKey> names = new ArrayList<>();
    for (int i = 0; i < world.plan.validators() - 1; i++) {
      names.add(world.key(i));
    }
    names.add(world.key(last));
    return names;
  }
}
