package org.alphadelta.chaos.behavior;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.Vote;

/** Chooses the peers that an attack aims at. */
final class Targets {
  /** How long one peer stays the target of messages that it will refuse. */
  private static final long TURN_MILLIS = 1_000;

  private Targets() {}

  /**
   * Returns the peer for a message that will be refused. An honest node disconnects the sender of
   * such a message, so the peers take turns, and the node keeps following the rounds through the
   * others.
   */
  static Optional<String> findPeerForInvalidMessage(Context context, Chain chain) {
    List<String> honest = chain.honestValidators();
    return honest.isEmpty()
        ? Optional.empty()
        : Optional.of(honest.get((int) (context.nowMillis() / TURN_MILLIS % honest.size())))
            .filter(chain.peers()::contains);
  }

  /**
   * Returns so many honest validators that their votes are one short of a quorum. This node's vote
   * then decides who sees a polka.
   */
  static List<String> pickValidatorsOneShortOfQuorum(
      Context context, Chain chain, long height, int round) {
    List<String> honest = new ArrayList<>(chain.honestValidators());
    if (!honest.isEmpty()) {
      Collections.rotate(honest, context.draws().of(height).of(round).below(honest.size()));
    }
    return honest.subList(0, Math.clamp(chain.quorum() - 1, 0, honest.size()));
  }

  /**
   * Returns whether a peer is the one among {@link #pickValidatorsOneShortOfQuorum} that gets this
   * node's prevote.
   */
  static boolean isSolePrevoteRecipient(Context context, Chain chain, Vote vote, String peer) {
    return pickValidatorsOneShortOfQuorum(context, chain, vote.height(), vote.round()).indexOf(peer)
        == 0;
  }

  /** Withholds a proposal from all but {@link #pickValidatorsOneShortOfQuorum}. */
  static void dropProposalUnlessPeerPicked(
      Context context, Message message, BlockProposal proposal) {
    if (!pickValidatorsOneShortOfQuorum(
            context, message.chain(), proposal.height(), proposal.round())
        .contains(message.peer())) {
      message.drop();
    }
  }

  /** Returns the delay after which a prevote arrives just before the receiver's timeout. */
  static Duration delayBeforePrevoteTimeout(Chain chain) {
    return Duration.ofMillis(chain.timeouts().prevoteMillis() * 4 / 5);
  }

  /**
   * Returns the rule's {@code sides}. The default is the two halves of the honest validators, and a
   * single side faces all other honest validators.
   */
  static List<List<String>> sides(Context context, Chain chain) {
    List<List<String>> given = context.arguments().sides("sides");
    List<String> honest = chain.honestValidators();
    int half = Math.ceilDiv(honest.size(), 2);
    return switch (given.size()) {
      case 0 -> List.of(honest.subList(0, half), honest.subList(half, honest.size()));
      case 1 ->
          List.of(
              given.getFirst(),
              honest.stream().filter(node -> !given.getFirst().contains(node)).toList());
      default -> given;
    };
  }

  /** Returns the index of a node's side. A node without a side counts to the first. */
  static int sideOf(List<List<String>> sides, String node) {
    return IntStream.range(0, sides.size())
        .filter(i -> sides.get(i).contains(node))
        .findFirst()
        .orElse(0);
  }
}
