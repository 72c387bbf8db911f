package org.alphadelta.chaos.behavior;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.BlockProposal;
import org.alphadelta.protocol.consensus.message.ConsensusMessage.PolkaMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.ledger.block.Block;

/** Claims polkas that never happened: alone, and as the justification of a proposal. */
final class FakePolka extends BuiltIn {
  private final Once attacked = new Once();
  private final Once pretended = new Once();

  FakePolka() {
    super(
        "Sends polkas, and proposals with polkas, that have too few signers, forged signatures or a signer from outside the committee.",
        "They are refused, and no validator locks or unlocks because of them.");
  }

  /** Attacks a new block at once, before the honest validators have counted its prevotes. */
  @Override
  public void receiving(Message message, Context context) {
    message.proposal().ifPresent(proposal -> sendForgedPolka(message, context, proposal));
  }

  @Override
  public void sending(Message message, Context context) {
    Optional<BlockProposal> own = message.proposal();
    if (own.isPresent() && own.get().round() == 0) {
      sendForgedPolka(message, context, own.get());
    } else if (message.block().isPresent()) {
      forgeReproposal(
          message, context, own.orElseThrow().round(), Forger.another(message.block().get()));
    }
    message
        .vote()
        .filter(
            vote ->
                pretended.isMarked(message.chain(), vote.height(), vote.round())
                    || LockAttacks.isForReproposal(message.chain(), vote))
        .ifPresent(vote -> message.drop());
  }

  private void sendForgedPolka(Message message, Context context, BlockProposal proposal) {
    Chain chain = message.chain();
    Optional<String> target = Targets.findPeerForInvalidMessage(context, chain);
    long height = proposal.height();
    if (target.isEmpty() || !attacked.tryMark(chain, height, proposal.round())) {
      return;
    }
    Draws draws = context.draws().of(height).of(proposal.round());
    OptionalInt turn =
        findProposerRound(chain, context.self()::equals, height, proposal.round() + 1);
    Optional<Block> rival = message.block().map(Forger::another);
    if (turn.isPresent() && rival.isPresent() && draws.of("proposes").below(3) == 0) {
      PolkaCertificate polka =
          forgePolka(chain, draws, height, proposal.round(), rival.get().hash());
      chain.send(
          target.get(),
          chain
              .forger()
              .reproposal(turn.getAsInt(), rival.get(), polka.round(), Optional.of(polka)));
    } else {
      chain.send(
          target.get(),
          new PolkaMessage(forgePolka(chain, draws, height, proposal.round(), proposal.value())));
    }
  }

  /** Proposes a new block as if it had had a polka. The polka is forged or missing. */
  private void forgeReproposal(Message message, Context context, int round, Block fresh) {
    Chain chain = message.chain();
    Draws draws = context.draws().of(fresh.height()).of(round);
    int validRound = draws.of("valid round").below(round);
    Optional<PolkaCertificate> polka =
        draws.of("shown").chance(0.5)
            ? Optional.of(forgePolka(chain, draws, fresh.height(), validRound, fresh.hash()))
            : Optional.empty();
    pretended.tryMark(chain, fresh.height(), round);
    message.replace(chain.forger().reproposal(round, fresh, validRound, polka));
    sendPrevoteAndPrecommit(chain, message.peer(), fresh.height(), round, fresh.hash());
  }

  private static PolkaCertificate forgePolka(
      Chain chain, Draws draws, long height, int round, Hash value) {
    List<PublicKey> names = new ArrayList<>(chain.committee().keys());
    switch (names.isEmpty() ? 0 : draws.of("flaw").below(3)) {
      case 0 -> names = List.of(chain.forger().key());
      case 1 -> names.set(0, new PublicKey(Forger.wrongHash().bytes()));
      default -> {}
    }
    return chain.forger().forgedPolka(height, round, value, names);
  }
}
