package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.harness.WireClient;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.wire.PeerMessage;

/**
 * Follows Alpha at each victim, and proposes a full block whenever it is the member's turn.
 * Handled: the transfers in it, once the victim's agreement has taken it.
 */
record FloodBlocks(FullBlocks chain) implements FloodAttack {
  private static final int MOST_BLOCKS = 50;

  @Override
  public void at(AttackSession visit) throws IOException, InterruptedException {
    try (WireClient line = visit.shake()) {
      long proposed = 0;
      while (visit.goesOn()) {
        switch (line.next()) {
          case PeerMessage.ChainStatus status
              when status.chain() == ChainKind.ALPHA && status.height() >= chain.nextHeight() ->
              line.send(
                  new PeerMessage.BlocksRequest(ChainKind.ALPHA, chain.nextHeight(), MOST_BLOCKS));
          case PeerMessage.BlocksResponse answer
              when answer.decode() instanceof Decoded.Ok<List<CertifiedBlock>>(var blocks) ->
              blocks.forEach(chain::follow);
          case PeerMessage.Pong pong -> visit.handled(pong.nonce());
          default -> {}
        }
        long next = chain.nextHeight();
        if (next > proposed) {
          proposed = next;
          Optional<PeerMessage> due = chain.proposal();
          if (due.isPresent()) {
            line.send(due.get());
            line.send(new PeerMessage.Ping(FullBlocks.TRANSFERS));
          }
        }
      }
    }
  }
}
