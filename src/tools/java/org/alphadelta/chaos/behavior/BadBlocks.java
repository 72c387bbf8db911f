package org.alphadelta.chaos.behavior;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.wire.PeerMessage;

/** Proposes a block that honest validators must not prevote, and votes for it. */
abstract class BadBlocks extends BuiltIn {
  private final Once spoiled = new Once();

  private BadBlocks(String description, Parameter... parameters) {
    super(
        description,
        "Honest validators prevote nil, and the next round decides another block.",
        parameters);
  }

  abstract Block makeInvalidCopy(Block block, Context context);

  @Override
  public final void sending(Message message, Context context) {
    if (message.content() instanceof PeerMessage.BlocksResponse response && message.hasChain()) {
      serveBadBlockIfSoleValidator(response, message, context);
    }
    Optional<Block> bad = message.block().map(block -> makeInvalidCopy(block, context));
    if (bad.isPresent()) {
      int round = message.proposal().orElseThrow().round();
      spoiled.tryMark(message.chain(), bad.get().height(), round);
      replaceProposalAndSendVotes(message, round, bad.get());
    }
    message
        .vote()
        .filter(vote -> spoiled.isMarked(message.chain(), vote.height(), vote.round()))
        .ifPresent(vote -> message.drop());
  }

  /**
   * A validator that is the whole committee needs no prevotes, and serves the bad block as final.
   */
  private void serveBadBlockIfSoleValidator(
      PeerMessage.BlocksResponse response, Message message, Context context) {
    Forger forger = message.chain().forger();
    List<PublicKey> alone = List.of(forger.key());
    if (message.chain().committee().keys().equals(alone)) {
      response.decode().toOptional().stream()
          .flatMap(List::stream)
          .findFirst()
          .map(first -> makeInvalidCopy(first.block(), context))
          .map(bad -> new CertifiedBlock(bad, forger.forgedCommit(bad.header(), alone)))
          .ifPresent(
              bad ->
                  message.replace(
                      new PeerMessage.BlocksResponse(response.chain(), List.of(bad.canonical()))));
    }
  }

  static final class InvalidBlock extends BadBlocks {
    InvalidBlock() {
      super("Proposes a block with one wrong field, such as its state root, and votes for it.");
    }

    @Override
    Block makeInvalidCopy(Block block, Context context) {
      return context.draws().of(block.height()).among(Forger.invalidCopies(block));
    }
  }

  static final class LyingClock extends BadBlocks {
    private static final Duration AHEAD = Duration.ofHours(1);

    LyingClock() {
      super(
          "Proposes a block with a wrong time, and votes for it.",
          Parameter.optional(
              "by",
              Parameter.Type.OFFSET,
              "How far the time is off. By default, a block is either an hour ahead or older than its parent."));
    }

    @Override
    Block makeInvalidCopy(Block block, Context context) {
      long time = block.header().timeMillis();
      long drawn = context.draws().of(block.height()).chance(0.5) ? AHEAD.toMillis() : -time;
      long offset = context.arguments().duration("by").map(Duration::toMillis).orElse(drawn);
      return Forger.withTime(block, Math.max(0, time + offset));
    }
  }
}
