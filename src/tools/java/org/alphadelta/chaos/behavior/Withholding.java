package org.alphadelta.chaos.behavior;

import java.time.Duration;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.HeightAnswer;
import org.alphadelta.protocol.wire.PeerMessage;

/** The behaviours that keep messages from some peers, or from all. */
final class Withholding {
  private Withholding() {}

  /**
   * Returns whether a message says something, rather than asks for blocks or keeps a connection.
   */
  static boolean isMutedKind(Message message) {
    return message.kind() == MessageKind.TRANSACTIONS
        || (message.hasChain() && !(message.content() instanceof PeerMessage.BlocksRequest));
  }

  static final class Mute extends BuiltIn {
    Mute() {
      super(
          "Keeps its connections open, but sends no proposal, vote, answer, block or transaction.",
          "The other validators keep a quorum and decide.");
    }

    @Override
    public void sending(Message message, Context context) {
      if (isMutedKind(message)) {
        message.drop();
      }
    }
  }

  static final class MuteProposals extends BuiltIn {
    MuteProposals() {
      super(
          "Votes, but sends no proposal when it is its turn.",
          "The next round's proposer takes over.");
    }

    @Override
    public void sending(Message message, Context context) {
      if (message.proposal().isPresent()) {
        message.drop();
      }
    }
  }

  static final class MuteVotes extends BuiltIn {
    MuteVotes() {
      super(
          "Proposes, but sends no prevote and no precommit.",
          "The other validators keep a quorum and decide.");
    }

    @Override
    public void sending(Message message, Context context) {
      if (message.vote().isPresent()) {
        message.drop();
      }
    }
  }

  static final class SelectiveDelivery extends BuiltIn {
    SelectiveDelivery() {
      super(
          "Sends its proposals and votes to just enough validators for a quorum, and sends them late.",
          "The validators that were left out catch up, and the chain keeps deciding.");
    }

    @Override
    public void sending(Message message, Context context) {
      message
          .transmission()
          .position()
          .ifPresent(
              at -> {
                Chain chain = message.chain();
                if (Targets.pickValidatorsOneShortOfQuorum(context, chain, at.height(), at.round())
                    .contains(message.peer())) {
                  int tenths = 1 + context.draws().of(at.toString()).of(message.peer()).below(9);
                  message.delay(Duration.ofMillis(chain.timeouts().prevoteMillis() * tenths / 10));
                } else {
                  message.drop();
                }
              });
    }
  }

  /** Runs in both copies of the node. The engine starts the second copy. */
  static final class Twin extends BuiltIn {
    Twin() {
      super(
          "Runs twice with one key. Each copy sends its proposals and votes to one side, and sees only that side's proposals and prevotes.",
          "The honest validators agree.",
          Parameter.optional(
              "sides",
              Parameter.Type.SIDES,
              "The peers of the first copy and of the second. The default is the two halves of the honest validators."));
    }

    @Override
    public void sending(Message message, Context context) {
      if (crossesSides(message, context)) {
        message.drop();
      }
    }

    /**
     * Honest precommits pass, because a copy that sees no decision is too far behind to do harm.
     */
    @Override
    public void receiving(Message message, Context context) {
      if (crossesSides(message, context)
          && !(message.kind() == MessageKind.PRECOMMIT
              && context.roster().isHonest(message.peer()))) {
        message.drop();
      }
    }

    private static boolean crossesSides(Message message, Context context) {
      boolean signed =
          message.transmission().round().isPresent()
              || message.consensus().orElse(null) instanceof HeightAnswer;
      if (!signed) {
        return false;
      }
      boolean second =
          message.peer().endsWith(Adversary.TWIN_SUFFIX)
              || Targets.sideOf(Targets.sides(context, message.chain()), message.peer()) > 0;
      return second != context.self().endsWith(Adversary.TWIN_SUFFIX);
    }
  }
}
