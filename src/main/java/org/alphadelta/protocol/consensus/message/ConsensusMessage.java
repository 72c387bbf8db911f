package org.alphadelta.protocol.consensus.message;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * A consensus message between the validators of one chain. Block bodies are opaque bytes at this
 * level.
 */
public sealed interface ConsensusMessage extends Canonical {
  int MAX_BODY_BYTES = (2048 + 64) * 1024;

  /** The size limit of a proposal with its block body and polka certificate, in bytes. */
  int MAX_PROPOSAL_BYTES = MAX_BODY_BYTES + Certificates.MAX_BYTES + Codec.SMALL_BYTES;

  long height();

  /**
   * Carries a proposal. It has no block body if it is relayed or repeated, or follows a compact
   * block.
   */
  record ProposalMessage(SignedProposal proposal, Optional<Bytes> body)
      implements ConsensusMessage {
    public static final Codec<ProposalMessage> CODEC =
        Codec.of(Fields.class, "proposal message", MAX_PROPOSAL_BYTES)
            .as(
                read -> new ProposalMessage(read.proposal, read.body.stream().findFirst()),
                message -> new Fields(message.proposal, message.body.stream().toList()));

    /** The body is encoded as a list, so that an empty body differs from an absent body. */
    private record Fields(
        @Field(1) SignedProposal proposal, @Field(value = 2, max = 1) List<Bytes> body) {}

    public ProposalMessage withoutBody() {
      return new ProposalMessage(proposal, Optional.empty());
    }

    @Override
    public long height() {
      return proposal.proposal().height();
    }
  }

  record VoteMessage(@Field(1) SignedVote vote) implements ConsensusMessage {

    @Override
    public long height() {
      return vote.vote().height();
    }
  }

  /**
   * Carries a polka certificate to validators that may have missed its prevotes. This message is
   * addition (b) to the Tendermint paper; see {@code docs/reference/consensus-rules.md}.
   */
  @Encoded(maxBytes = Certificates.MAX_BYTES)
  record PolkaMessage(@Field(1) PolkaCertificate certificate) implements ConsensusMessage {

    @Override
    public long height() {
      return certificate.height();
    }
  }

  record ValueRequest(@Field(1) long height, @Field(2) Hash value) implements ConsensusMessage {}

  @Encoded(maxBytes = MAX_PROPOSAL_BYTES)
  record ValueResponse(@Field(1) long height, @Field(2) Hash value, @Field(3) Bytes body)
      implements ConsensusMessage {}

  /**
   * Requests all proposals and votes that the receiver has for a height. The receiver responds
   * immediately, from memory.
   */
  record HeightQuery(@Field(1) long height) implements ConsensusMessage {}

  /**
   * The response to a {@link HeightQuery}. The lists may be empty if the sender has not reached
   * that height.
   */
  @Encoded(maxBytes = MAX_PROPOSAL_BYTES)
  record HeightAnswer(
      @Field(1) long height,
      @Field(value = 2, max = MAX_PROPOSALS) List<SignedProposal> proposals,
      @Field(value = 3, max = MAX_VOTES) List<SignedVote> votes,
      @Field(value = 4, max = MAX_POLKAS) List<PolkaCertificate> polkas)
      implements ConsensusMessage {
    /** The maximum number of proposals in one response to a {@link HeightQuery}. */
    public static final int MAX_PROPOSALS = 64;

    public static final int MAX_VOTES = 8192;
    public static final int MAX_POLKAS = 64;

    public HeightAnswer {
      proposals = List.copyOf(proposals);
      votes = List.copyOf(votes);
      polkas = List.copyOf(polkas);
    }
  }
}
