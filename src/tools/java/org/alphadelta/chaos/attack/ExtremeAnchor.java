package org.alphadelta.chaos.attack;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.wire.PeerMessage;

/** Tests the limits on which Alpha block a Delta block may refer to. */
final class ExtremeAnchor extends Attack {
  /** For each pair, the newest Alpha block that any node has announced. */
  private final Map<PairName, BlockId> newest = new EnumMap<>(PairName.class);

  /** For each pair, the anchor of the last Delta block that a peer has proposed. */
  private final Map<PairName, BlockId> previous = new EnumMap<>(PairName.class);

  ExtremeAnchor() {
    super(
        "extreme-anchor",
        "Proposes Delta blocks that refer to an old Alpha block, or to the newest one even above the activation height.",
        "Delta's anchors never decrease, and no Delta block skips the activation block.",
        CatalogEntry.ON_NODES,
        Need.MEMBER,
        Need.UPGRADE);
  }

  @Override
  public void receiving(Message message, Context context) {
    PairName pair = message.transmission().pair();
    if (message.content() instanceof PeerMessage.ChainStatus status
        && status.chain() == ChainKind.ALPHA) {
      newest.merge(
          pair,
          new BlockId(status.height(), status.head()),
          (a, b) -> a.height() < b.height() ? b : a);
    }
    message
        .block()
        .flatMap(block -> block.header().anchor())
        .ifPresent(anchor -> previous.put(pair, anchor));
  }

  @Override
  public void sending(Message message, Context context) {
    Optional<Block> block = message.block().filter(own -> own.header().anchor().isPresent());
    if (block.isEmpty() || message.proposal().orElseThrow().validRound().isPresent()) {
      return;
    }
    PairName pair = message.transmission().pair();
    int round = message.proposal().orElseThrow().round();
    long honest = block.get().header().anchor().orElseThrow().height();
    Optional.ofNullable(newest.get(pair))
        .filter(anchor -> anchor.height() > honest)
        .or(
            () ->
                Optional.ofNullable(previous.get(pair)).filter(anchor -> anchor.height() < honest))
        .map(anchor -> Forger.withAnchor(block.get(), anchor))
        .ifPresent(extreme -> message.replace(message.chain().forger().proposal(round, extreme)));
  }
}
