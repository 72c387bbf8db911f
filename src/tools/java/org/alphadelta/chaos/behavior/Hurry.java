package org.alphadelta.chaos.behavior;

import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.ledger.block.Block;

/** Ignores the minimum block interval, to make the periods of governance pass too quickly. */
final class Hurry extends BuiltIn {
  private final Once hurried = new Once();

  Hurry() {
    super(
        "Proposes and votes for its block before the previous one is final, ignoring the minimum block interval.",
        "No block becomes final within the minimum block interval.");
  }

  @Override
  public void sending(Message message, Context context) {
    message
        .transmission()
        .position()
        .filter(at -> at.round() == 0 && hurried.isMarked(message.chain(), at.height(), 0))
        .ifPresent(at -> message.drop());
    message
        .vote()
        .filter(
            vote ->
                vote.type() == VoteType.PRECOMMIT
                    && message.chain().name().kind() == ChainKind.ALPHA)
        .filter(vote -> !message.chain().committee().isEmpty())
        .filter(vote -> message.chain().proposer(vote.height() + 1, 0).equals(context.self()))
        .flatMap(
            vote ->
                vote.value().flatMap(value -> message.chain().seen().block(vote.height(), value)))
        .filter(parent -> hurried.tryMark(message.chain(), parent.height() + 1, 0))
        .ifPresent(parent -> proposeAndVoteNextBlock(message.chain(), parent));
  }

  private static void proposeAndVoteNextBlock(Chain chain, Block parent) {
    Block block = chain.forgeEmptyChildBlock(parent, chain.forger().key());
    chain.broadcast(chain.forger().proposal(0, block));
    chain
        .peers()
        .forEach(peer -> sendPrevoteAndPrecommit(chain, peer, block.height(), 0, block.hash()));
  }
}
