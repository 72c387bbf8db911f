package org.alphadelta.chaos.behavior;

import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.VoteMessage;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.StateMessage;

/** Describes messages in a few words, for the history and the report. */
final class Wording {
  private Wording() {}

  static String describe(Transmission transmission) {
    return switch (transmission.kind()) {
      case PROPOSAL -> "a proposal";
      case PREVOTE, PRECOMMIT ->
          "a " + transmission.kind().label() + describeVoteValue(transmission);
      case POLKA -> "a polka";
      case REPAIR -> "a repair message";
      case TRANSACTIONS -> "transactions";
      case STATUS -> "a chain status";
      case BLOCKS -> "a block sync message";
      case GENESIS -> describeGenesisMessage(transmission.message());
      case CONNECTION -> "a connection message";
    };
  }

  private static String describeGenesisMessage(PeerMessage message) {
    return switch (message) {
      case GenesisMessage.Attestations m -> "genesis attestations";
      case GenesisMessage.ParametersResponse m -> "a parameter file";
      case GenesisMessage.Certificates m -> "upgrade certificates";
      case StateMessage.SnapshotResponse m -> "a snapshot";
      default -> "a genesis message";
    };
  }

  private static String describeVoteValue(Transmission transmission) {
    VoteMessage message = (VoteMessage) transmission.consensus().orElseThrow();
    return message.vote().vote().value().isEmpty() ? " for nil" : " for a block";
  }
}
