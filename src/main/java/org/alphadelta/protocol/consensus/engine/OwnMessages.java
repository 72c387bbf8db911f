package org.alphadelta.protocol.consensus.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedProposal;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.round.DriverOutput;
import org.alphadelta.protocol.consensus.round.RoundState;

/** Builds the peer messages that carry this validator's own votes and proposals. */
final class OwnMessages {
  private OwnMessages() {}

  /**
   * Returns whether the signed message {@code own} is the vote or proposal that the consensus state
   * machine requested in {@code wanted}.
   */
  static boolean matchesOutput(DriverOutput wanted, OwnMessage own) {
    return switch (own) {
      case OwnMessage.OfVote(SignedVote signed) ->
          wanted instanceof DriverOutput.Cast cast
              && cast.type() == signed.vote().type()
              && cast.round() == signed.vote().round()
              && cast.value().equals(signed.vote().value());
      case OwnMessage.OfProposal(BlockProposal proposal, var signature) ->
          wanted instanceof DriverOutput.Propose propose
              && propose.round() == proposal.round()
              && propose.value().equals(proposal.value())
              && propose.validRound().equals(proposal.validRound());
    };
  }

  /**
   * Returns the effects that broadcast this validator's votes and proposal of the current round
   * again. After round 0, they also broadcast the polka certificate of Tendermint's valid value.
   */
  static List<Effect> rebroadcastEffects(HeightState height) {
    List<Effect> again = new ArrayList<>();
    RoundState round = height.driver.round();
    for (OwnMessage own : height.own) {
      if (round.isCurrent(own.position().round())) {
        again.add(new Effect.Broadcast(toPeerMessage(height, own)));
      }
    }
    if (round.round().filter(r -> r >= 1).isPresent()) {
      round
          .valid()
          .flatMap(v -> height.driver.findPolka(v.round(), v.value()))
          .ifPresent(p -> again.add(new Effect.Broadcast(new ConsensusMessage.PolkaMessage(p))));
    }
    return again;
  }

  /** Like {@link #rebroadcastEffects}, but a peer that lacks the proposed block must ask for it. */
  static List<Effect> rebroadcastEffectsWithoutBody(HeightState height) {
    return rebroadcastEffects(height).stream()
        .map(
            effect ->
                effect instanceof Effect.Broadcast(ConsensusMessage.ProposalMessage whole)
                    ? new Effect.Broadcast(whole.withoutBody())
                    : effect)
        .toList();
  }

  /** Returns the vote or proposal in a peer message, whoever has signed it. */
  static Optional<OwnMessage> fromPeerMessage(ConsensusMessage message) {
    if (message instanceof ConsensusMessage.ProposalMessage(SignedProposal signed, var body)) {
      return Optional.of(new OwnMessage.OfProposal(signed.proposal(), signed.signature()));
    }
    return message instanceof ConsensusMessage.VoteMessage(SignedVote signed)
        ? Optional.of(new OwnMessage.OfVote(signed))
        : Optional.empty();
  }

  /** Returns the peer message for a signed vote or proposal. */
  static ConsensusMessage toPeerMessage(HeightState height, OwnMessage own) {
    return switch (own) {
      case OwnMessage.OfVote vote -> new ConsensusMessage.VoteMessage(vote.signed());
      case OwnMessage.OfProposal proposal -> {
        BlockProposal said = proposal.proposal();
        yield toProposalMessage(
            height,
            proposal,
            said.validRound().flatMap(vr -> height.driver.findPolka(vr, said.value())));
      }
    };
  }

  private static ConsensusMessage toProposalMessage(
      HeightState height, OwnMessage.OfProposal own, Optional<PolkaCertificate> polka) {
    Optional<Bytes> body = Optional.ofNullable(height.bodies.get(own.proposal().value()));
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(own.proposal(), own.signature(), polka), body);
  }
}
