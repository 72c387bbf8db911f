package org.alphadelta.chaos.attack;

import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.chaos.behavior.Chain;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.Genesis;
import org.alphadelta.governance.ProposalRules;
import org.alphadelta.ledger.Block;
import org.alphadelta.wire.PeerMessage;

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
        CatalogEntry.BOTH);
  }

  @Override
  public void sending(Message message, Context context) {
    if (message.content() instanceof PeerMessage.ChainStatus status
        && status.chain() == ChainKind.ALPHA) {
      message.replace(
          new PeerMessage.ChainStatus(
              ChainKind.ALPHA, status.height() + AHEAD, Forger.wrongHash(), status.clockMillis()));
      context
          .chain(ChainName.of(message.transmission().pair(), ChainKind.DELTA))
          .ifPresent(
              delta ->
                  proposeEarly(
                      context, delta, message.peer(), new Anchor(status.height(), status.head())));
    } else if (message.block().filter(block -> block.header().anchor().isPresent()).isPresent()) {
      int round = message.proposal().orElseThrow().round();
      message.replace(
          message.chain().forger().proposal(round, ahead(message.block().orElseThrow())));
    }
  }

  /**
   * Proposes a first Delta block that only the gate makes invalid, in the first round that it may.
   */
  private void proposeEarly(Context context, Chain delta, String peer, Anchor alpha) {
    Genesis genesis = context.host().genesis(delta.name().pair()).orElseThrow().delta();
    OptionalInt round =
        IntStream.range(0, delta.committee().size())
            .filter(r -> delta.proposer(1, r).equals(context.self()))
            .findFirst();
    if (round.isPresent()
        && alpha.height() < genesis.header().deltaMinAlphaBlocks()
        && proposed.add(Map.entry(delta.name().pair(), peer))) {
      Forger forger = delta.forger();
      Block early =
          Forgeries.block(
              genesis, 1, genesis.header().stateRoot(), forger.key(), Optional.of(alpha));
      delta.send(peer, forger.proposal(round.getAsInt(), early));
    }
  }

  private static Block ahead(Block block) {
    long height = block.header().anchor().orElseThrow().height();
    return anchored(block, new Anchor(height + AHEAD, Forger.wrongHash()));
  }

  /** Returns a Delta block that refers to another Alpha block. */
  static Block anchored(Block block, Anchor anchor) {
    Header h = block.header();
    return new Block(
        new Header(
            h.chain(),
            h.height(),
            h.timeMillis(),
            h.previous(),
            h.transactionRoot(),
            h.stateRoot(),
            h.committee(),
            h.nextCommittee(),
            h.proposer(),
            h.upgrade(),
            Optional.of(anchor),
            h.inherited(),
            h.epoch()),
        block.transactions());
  }
}
