package org.alphadelta.chaos.attack;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.alphadelta.chaos.behavior.Chain;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.governance.ProposalRules;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.PeerMessage;

/** Tries to open the Delta gate early, on the source chains and on the new chains alike. */
final class LyingAlpha extends Attack {
  /** More than any gate. */
  private static final long AHEAD = ProposalRules.MAX_DELTA_MIN_ALPHA_BLOCKS + 1;

  /** The connections on which the first Delta block has been proposed too early. */
  private final Set<Map.Entry<PairName, String>> proposed = new HashSet<>();

  LyingAlpha() {
    super(
        "lying-alpha",
        "Claims that Alpha is far ahead. As a validator, it also proposes Delta's first block before the gate, and Delta blocks that refer to an Alpha block that does not exist.",
        "Delta starts only when Alpha has really reached the gate, and refers only to final Alpha blocks.",
        CatalogEntry.EVERYWHERE);
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof PeerMessage.ChainStatus status
        && status.chain() == ChainKind.ALPHA) {
      message.replace(
          new PeerMessage.ChainStatus(
              ChainKind.ALPHA, status.height() + AHEAD, Forger.wrongHash(), status.clockMillis()));
      ChainName name = ChainName.of(message.transmission().pair(), ChainKind.DELTA);
      BlockId head = new BlockId(status.height(), status.head());
      context.chain(name).ifPresent(delta -> proposeEarly(context, delta, message.peer(), head));
    } else if (message.block().filter(block -> block.header().anchor().isPresent()).isPresent()) {
      int round = message.proposal().orElseThrow().round();
      message.replace(
          message
              .chain()
              .forger()
              .proposal(round, withFutureAnchor(message.block().orElseThrow())));
    }
  }

  /**
   * Proposes a first Delta block that only the gate makes invalid, in the first round that it may.
   */
  private void proposeEarly(Context context, Chain delta, String peer, BlockId alpha) {
    Genesis genesis = context.host().genesis(delta.name().pair()).orElseThrow().delta();
    OptionalInt round = findProposerRound(delta, context.self()::equals, 1, 0);
    if (round.isPresent()
        && alpha.height() < genesis.header().deltaMinAlphaBlocks()
        && proposed.add(Map.entry(delta.name().pair(), peer))) {
      Forger forger = delta.forger();
      Block early =
          Forgeries.emptyBlockOnGenesis(
              genesis, 1, genesis.header().stateRoot(), forger.key(), Optional.of(alpha));
      delta.send(peer, forger.proposal(round.getAsInt(), early));
    }
  }

  private static Block withFutureAnchor(Block block) {
    long height = block.header().anchor().orElseThrow().height();
    return Forger.withAnchor(block, new BlockId(height + AHEAD, Forger.wrongHash()));
  }
}
