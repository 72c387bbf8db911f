package org.alphadelta.chaos.behavior;

import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.consensus.message.ConsensusMessage.VoteMessage;

/** Describes messages in a few words, for the history and the report. */
final class Wording {
  private Wording() {}

  static String of(Transmission transmission) {
    return switch (transmission.kind()) {
      case PROPOSAL -> "a proposal";
      case PREVOTE, PRECOMMIT -> "a " + transmission.kind().label() + value(transmission);
      case POLKA -> "a polka";
      case REPAIR -> "a repair message";
      case TRANSACTIONS -> "transactions";
      case STATUS -> "a chain status";
      case BLOCKS -> "a block sync message";
      case GENESIS -> "a genesis message";
      case CONNECTION -> "a connection message";
    };
  }

  private static String value(Transmission transmission) {
    VoteMessage message = (VoteMessage) transmission.consensus().orElseThrow();
    return message.vote().vote().value().isEmpty() ? " for nil" : " for a block";
  }
}
