package org.alphadelta.protocol.consensus.message;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;

/**
 * A vote or proposal that this validator signed, as stored in the write-ahead log and the signing
 * state. A proposal is stored without its polka certificate.
 */
public sealed interface OwnMessage extends Canonical {
  /** The codec, which encodes a proposal in fields 1 and 2, and a vote in field 3. */
  Codec<OwnMessage> CODEC = Codec.union("own message", 2 * Codec.SMALL_BYTES, OwnMessage.class);

  @Override
  default Bytes canonical() {
    return CODEC.encode(this);
  }

  Position position();

  PublicKey author();

  Signature signature();

  Bytes signingBytes(ChainId chain);

  /** Returns whether the other message has the same content, ignoring signatures. */
  boolean hasSameContent(OwnMessage other);

  record OfProposal(@Field(1) BlockProposal proposal, @Field(2) Signature signature)
      implements OwnMessage {
    @Override
    public Position position() {
      return new Position(proposal.height(), proposal.round(), SigningStep.PROPOSAL);
    }

    @Override
    public PublicKey author() {
      return proposal.proposer();
    }

    @Override
    public Bytes signingBytes(ChainId chain) {
      return proposal.signingBytes(chain);
    }

    @Override
    public boolean hasSameContent(OwnMessage other) {
      return other instanceof OfProposal same && same.proposal.equals(proposal);
    }
  }

  record OfVote(@Field(value = 3, name = "vote") SignedVote signed) implements OwnMessage {
    @Override
    public Position position() {
      Vote vote = signed.vote();
      return new Position(vote.height(), vote.round(), SigningStep.of(vote.type()));
    }

    @Override
    public PublicKey author() {
      return signed.vote().validator();
    }

    @Override
    public Signature signature() {
      return signed.signature();
    }

    @Override
    public Bytes signingBytes(ChainId chain) {
      return signed.vote().signingBytes(chain);
    }

    @Override
    public boolean hasSameContent(OwnMessage other) {
      return other instanceof OfVote same && same.signed.vote().equals(signed.vote());
    }
  }
}
