package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * Proof of misbehaviour: two conflicting messages that one key signed for the same step, or a vote
 * or proposal on a chain that the key has left.
 */
public sealed interface Evidence extends Canonical {
  /** The size limit in bytes, enough for two signed proposals with polka certificates. */
  int MAX_BYTES = 2 * Certificates.MAX_BYTES;

  /** The maximum number of offences kept per key. More evidence would add nothing. */
  int MAX_PER_OFFENDER = 16;

  /** The codec of all kinds of evidence. Each kind uses its own field numbers. */
  Codec<Evidence> CODEC = Codec.union("evidence", MAX_BYTES, Evidence.class);

  @Override
  default Bytes canonical() {
    return CODEC.encode(this);
  }

  PublicKey offender();

  long height();

  int round();

  /**
   * Returns a key for detecting duplicate evidence of the same offence. The key ignores signatures,
   * attached certificates and, for a double vote or proposal, the order of the two messages.
   */
  Bytes deduplicationKey();

  /**
   * Returns whether this evidence proves an offence on the given chain, which includes verifying
   * its signatures.
   */
  boolean verify(ChainId chain, SignatureVerifier verifier);

  /**
   * Returns whether the signatures alone prove the offence. A key's last height is only the claim
   * of whoever made the evidence, and is not true in a history in which the key has stayed.
   */
  default boolean isDoubleSigning() {
    return this instanceof DoubleVote || this instanceof DoubleProposal;
  }

  record DoubleVote(
      @Field(value = 1, name = "first_vote") SignedVote first,
      @Field(value = 2, name = "second_vote") SignedVote second)
      implements Evidence {
    @Override
    public PublicKey offender() {
      return first.vote().validator();
    }

    @Override
    public long height() {
      return first.vote().height();
    }

    @Override
    public int round() {
      return first.vote().round();
    }

    @Override
    public Bytes deduplicationKey() {
      return encodeSortedPair(1, first.vote(), second.vote());
    }

    @Override
    public boolean verify(ChainId chain, SignatureVerifier verifier) {
      Vote one = first.vote();
      Vote other = second.vote();
      return one.type() == other.type()
          && one.height() == other.height()
          && one.round() == other.round()
          && one.validator().equals(other.validator())
          && !one.value().equals(other.value())
          && first.hasValidSignature(chain, verifier)
          && second.hasValidSignature(chain, verifier);
    }
  }

  record DoubleProposal(
      @Field(value = 3, name = "first_proposal") SignedProposal first,
      @Field(value = 4, name = "second_proposal") SignedProposal second)
      implements Evidence {
    @Override
    public PublicKey offender() {
      return first.proposal().proposer();
    }

    @Override
    public long height() {
      return first.proposal().height();
    }

    @Override
    public int round() {
      return first.proposal().round();
    }

    @Override
    public Bytes deduplicationKey() {
      return encodeSortedPair(2, first.proposal(), second.proposal());
    }

    @Override
    public boolean verify(ChainId chain, SignatureVerifier verifier) {
      BlockProposal one = first.proposal();
      BlockProposal other = second.proposal();
      return one.height() == other.height()
          && one.round() == other.round()
          && one.proposer().equals(other.proposer())
          && !one.equals(other)
          && first.hasValidSignature(chain, verifier)
          && second.hasValidSignature(chain, verifier);
    }
  }

  /**
   * Evidence that a validator voted on a chain after leaving it in an upgrade. The vote's height is
   * above {@code lastHeight}, the last height at which the validator was allowed to sign.
   */
  record DepartedSignature(
      @Field(value = 5, name = "departed_chain") ChainId chain,
      @Field(value = 6, name = "departed_vote") SignedVote vote,
      @Field(7) long lastHeight)
      implements Evidence {
    @Override
    public PublicKey offender() {
      return vote.vote().validator();
    }

    @Override
    public long height() {
      return vote.vote().height();
    }

    @Override
    public int round() {
      return vote.vote().round();
    }

    @Override
    public Bytes deduplicationKey() {
      return new CanonicalWriter().uint(1, 3).message(2, chain).message(3, vote.vote()).toBytes();
    }

    @Override
    public boolean verify(ChainId named, SignatureVerifier verifier) {
      return chain.equals(named)
          && vote.vote().height() > lastHeight
          && vote.hasValidSignature(chain, verifier);
    }
  }

  /**
   * Evidence that a validator proposed a block on a chain after leaving it in an upgrade. The
   * proposal's height is above {@code lastHeight}, the last height at which the validator was
   * allowed to sign.
   */
  record DepartedProposal(
      @Field(value = 8, name = "departed_proposal_chain") ChainId chain,
      @Field(value = 9, name = "departed_proposal") SignedProposal proposal,
      @Field(value = 10, name = "last_proposal_height") long lastHeight)
      implements Evidence {
    @Override
    public PublicKey offender() {
      return proposal.proposal().proposer();
    }

    @Override
    public long height() {
      return proposal.proposal().height();
    }

    @Override
    public int round() {
      return proposal.proposal().round();
    }

    @Override
    public Bytes deduplicationKey() {
      return new CanonicalWriter()
          .uint(1, 4)
          .message(2, chain)
          .message(3, proposal.proposal())
          .toBytes();
    }

    @Override
    public boolean verify(ChainId named, SignatureVerifier verifier) {
      return chain.equals(named)
          && height() > lastHeight
          && proposal.hasValidSignature(chain, verifier);
    }
  }

  private static Bytes encodeSortedPair(int kind, Canonical one, Canonical other) {
    boolean rising = one.canonical().compareTo(other.canonical()) <= 0;
    return new CanonicalWriter()
        .uint(1, kind)
        .message(2, rising ? one : other)
        .message(3, rising ? other : one)
        .toBytes();
  }
}
