package org.alphadelta.chaos.history;

import java.util.Optional;
import java.util.OptionalInt;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * A message on its way from one node to another. Nodes have the names that the scenario gives them.
 *
 * @param pair the chain pair of the connection that carries the message
 */
public record Transmission(String from, String to, PairName pair, PeerMessage message) {
  /** Returns the chain that the message is about, or empty if it is about none in particular. */
  public Optional<ChainName> chain() {
    return message instanceof PeerMessage.OfChain named
        ? Optional.of(ChainName.of(pair, named.chain()))
        : Optional.empty();
  }

  public Optional<ConsensusMessage> consensus() {
    return message instanceof PeerMessage.ConsensusFrame frame
        ? Optional.of(frame.message())
        : Optional.empty();
  }

  /** Returns the height, round and step of a proposal or vote, and empty for any other message. */
  public Optional<Position> position() {
    if (!(message instanceof PeerMessage.ConsensusFrame frame)) {
      return Optional.empty();
    }
    if (frame.message() instanceof ConsensusMessage.VoteMessage m) {
      Vote vote = m.vote().vote();
      SigningStep step =
          vote.type() == VoteType.PREVOTE ? SigningStep.PREVOTE : SigningStep.PRECOMMIT;
      return Optional.of(new Position(vote.height(), vote.round(), step));
    }
    return frame.message() instanceof ConsensusMessage.ProposalMessage m
        ? Optional.of(
            new Position(m.height(), m.proposal().proposal().round(), SigningStep.PROPOSAL))
        : Optional.empty();
  }

  /** Returns the round of a proposal, vote or polka, and empty for any other message. */
  public OptionalInt round() {
    if (message instanceof PeerMessage.ConsensusFrame frame
        && frame.message() instanceof ConsensusMessage.PolkaMessage polka) {
      return OptionalInt.of(polka.certificate().round());
    }
    return position().map(at -> OptionalInt.of(at.round())).orElseGet(OptionalInt::empty);
  }

  public MessageKind kind() {
    return MessageKind.of(message);
  }

  /** Returns another message on the same connection. */
  public Transmission withMessage(PeerMessage other) {
    return new Transmission(from, to, pair, other);
  }
}
