package org.alphadelta.consensus.message;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * A consensus message between the validators of one chain. Block bodies are opaque bytes at this
 * level.
 */
public sealed interface ConsensusMessage extends Canonical {
  /** The size limit of a block body, in bytes. */
  int MAX_BODY_BYTES = 4 * 1024 * 1024;

  /** The size limit of a proposal with its block body and polka certificate, in bytes. */
  int MAX_PROPOSAL_BYTES = MAX_BODY_BYTES + Certificates.MAX_BYTES + Codec.SMALL_BYTES;

  /** The size limit of a {@link HeightAnswer}, in bytes. */
  int MAX_ANSWER_BYTES = 4 * 1024 * 1024;

  long height();

  /**
   * Carries a proposal. It has no block body if it is relayed or repeated, or follows a compact
   * block.
   */
  record ProposalMessage(SignedProposal proposal, Optional<Bytes> body)
      implements ConsensusMessage {
    public static final Codec<ProposalMessage> CODEC =
        Codec.of(
            "proposal message",
            MAX_PROPOSAL_BYTES,
            Field.of(
                1, "proposal", FieldType.message(SignedProposal.CODEC), ProposalMessage::proposal),
            // The body is encoded as a list, so that an empty body differs from an absent body.
            Field.list(2, "body", 1, FieldType.BYTES, m -> m.body().stream().toList()),
            (proposal, body) -> new ProposalMessage(proposal, body.stream().findFirst()));

    public ProposalMessage withoutBody() {
      return new ProposalMessage(proposal, Optional.empty());
    }

    @Override
    public long height() {
      return proposal.proposal().height();
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  record VoteMessage(SignedVote vote) implements ConsensusMessage {
    public static final Codec<VoteMessage> CODEC =
        Codec.of(
            "vote message",
            Codec.SMALL_BYTES,
            Field.of(1, "vote", FieldType.message(SignedVote.CODEC), VoteMessage::vote),
            VoteMessage::new);

    @Override
    public long height() {
      return vote.vote().height();
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Carries a polka certificate to validators that may have missed its prevotes. This message is
   * addition (b) to the Tendermint paper; see {@code docs/consensus-rules.md}.
   */
  record PolkaMessage(PolkaCertificate certificate) implements ConsensusMessage {
    public static final Codec<PolkaMessage> CODEC =
        Codec.of(
            "polka message",
            Certificates.MAX_BYTES,
            Field.of(
                1,
                "certificate",
                FieldType.message(PolkaCertificate.CODEC),
                PolkaMessage::certificate),
            PolkaMessage::new);

    @Override
    public long height() {
      return certificate.height();
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  record ValueRequest(long height, Hash value) implements ConsensusMessage {
    public static final Codec<ValueRequest> CODEC =
        Codec.of(
            "value request",
            Codec.SMALL_BYTES,
            Field.of(1, "height", FieldType.UINT64, ValueRequest::height),
            Field.of(2, "value", FieldType.HASH, ValueRequest::value),
            ValueRequest::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  record ValueResponse(long height, Hash value, Bytes body) implements ConsensusMessage {
    public static final Codec<ValueResponse> CODEC =
        Codec.of(
            "value response",
            MAX_PROPOSAL_BYTES,
            Field.of(1, "height", FieldType.UINT64, ValueResponse::height),
            Field.of(2, "value", FieldType.HASH, ValueResponse::value),
            Field.of(3, "body", FieldType.BYTES, ValueResponse::body),
            ValueResponse::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * Requests all proposals and votes that the receiver has for a height. The receiver responds
   * immediately, from memory.
   */
  record HeightQuery(long height) implements ConsensusMessage {
    public static final Codec<HeightQuery> CODEC =
        Codec.of(
            "height query",
            Codec.SMALL_BYTES,
            Field.of(1, "height", FieldType.UINT64, HeightQuery::height),
            HeightQuery::new);

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }

  /**
   * The response to a {@link HeightQuery}. The lists may be empty if the sender has not reached
   * that height.
   */
  record HeightAnswer(
      long height,
      List<SignedProposal> proposals,
      List<SignedVote> votes,
      List<PolkaCertificate> polkas)
      implements ConsensusMessage {
    /** The maximum number of proposals in one response to a {@link HeightQuery}. */
    public static final int MAX_PROPOSALS = 64;

    public static final int MAX_VOTES = 8192;
    public static final int MAX_POLKAS = 64;

    public static final Codec<HeightAnswer> CODEC =
        Codec.of(
            "height answer",
            MAX_ANSWER_BYTES,
            Field.of(1, "height", FieldType.UINT64, HeightAnswer::height),
            Field.list(
                2,
                "proposals",
                MAX_PROPOSALS,
                FieldType.message(SignedProposal.CODEC),
                HeightAnswer::proposals),
            Field.list(
                3, "votes", MAX_VOTES, FieldType.message(SignedVote.CODEC), HeightAnswer::votes),
            Field.list(
                4,
                "polkas",
                MAX_POLKAS,
                FieldType.message(PolkaCertificate.CODEC),
                HeightAnswer::polkas),
            HeightAnswer::new);

    public HeightAnswer {
      proposals = List.copyOf(proposals);
      votes = List.copyOf(votes);
      polkas = List.copyOf(polkas);
    }

    @Override
    public Bytes canonical() {
      return CODEC.encode(this);
    }
  }
}
