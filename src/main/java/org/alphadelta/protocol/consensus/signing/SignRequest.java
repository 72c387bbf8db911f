package org.alphadelta.protocol.consensus.signing;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;

/**
 * A vote or proposal to be signed, with the evidence that a remote signer demands for it.
 *
 * @param message its signature is ignored
 * @param polka for a vote for a block: the newest polka for that block up to the vote's round; for
 *     a re-proposal: the polka of its valid round
 * @param roundVotes after round 0: the votes that have begun the round
 */
@Encoded(maxBytes = HeightMemory.MAX_BYTES)
public record SignRequest(
    @Field(1) OwnMessage message,
    @Field(2) Optional<PolkaCertificate> polka,
    @Field(value = 3, max = Committee.MAX_MEMBERS) List<SignedVote> roundVotes)
    implements Canonical {
  private static final Signature UNSIGNED = Signature.of(new byte[Signature.LENGTH]);

  public SignRequest {
    roundVotes = List.copyOf(roundVotes);
  }

  public static SignRequest of(
      BlockProposal proposal, Optional<PolkaCertificate> polka, List<SignedVote> roundVotes) {
    return new SignRequest(new OwnMessage.OfProposal(proposal, UNSIGNED), polka, roundVotes);
  }

  public static SignRequest of(
      Vote vote, Optional<PolkaCertificate> polka, List<SignedVote> roundVotes) {
    return new SignRequest(
        new OwnMessage.OfVote(new SignedVote(vote, UNSIGNED)), polka, roundVotes);
  }

  public Position position() {
    return message.position();
  }

  /** Returns the vote, or empty if the message is a proposal. */
  public Optional<Vote> vote() {
    return message instanceof OwnMessage.OfVote(SignedVote signed)
        ? Optional.of(signed.vote())
        : Optional.empty();
  }

  /**
   * Returns the unverified polka, if it is for the voted block and from this round or a later one.
   */
  public Optional<PolkaCertificate> polkaSince(int round) {
    return polka
        .filter(shown -> shown.height() == position().height())
        .filter(shown -> shown.round() >= round && shown.round() <= position().round())
        .filter(shown -> vote().flatMap(Vote::value).equals(Optional.of(shown.value())));
  }

  public OwnMessage toSignedMessage(Signature signature) {
    return switch (message) {
      case OwnMessage.OfProposal own -> new OwnMessage.OfProposal(own.proposal(), signature);
      case OwnMessage.OfVote own ->
          new OwnMessage.OfVote(new SignedVote(own.signed().vote(), signature));
    };
  }
}
