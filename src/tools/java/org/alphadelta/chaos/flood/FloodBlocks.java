package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Decoded;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.ledger.block.BlockBatch;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * An attack in which a Byzantine validator proposes an Alpha block of maximum size whenever it is
 * the proposer. A ping follows each proposal. When the attacked node responds to the ping, the test
 * counts the block's transfers as handled.
 */
record FloodBlocks(FullBlocks chain) implements FloodAttack {
  private static final int MAX_BLOCKS = 50;

  @Override
  public void run(AttackSession session) throws IOException, InterruptedException {
    try (WireClient connection = session.handshake()) {
      long proposed = 0;
      while (session.isActive()) {
        switch (connection.next()) {
          case PeerMessage.ChainStatus status
              when status.chain() == ChainKind.ALPHA && status.height() >= chain.nextHeight() ->
              connection.send(
                  new PeerMessage.BlocksRequest(ChainKind.ALPHA, chain.nextHeight(), MAX_BLOCKS));
          case PeerMessage.BlocksResponse answer
              when answer.decode() instanceof Decoded.Ok<List<CommittedBlock>>(var blocks) ->
              BlockBatch.splitAtCertificates(blocks).forEach(chain::applyIfNext);
          case PeerMessage.Pong pong -> session.addHandledByVictim(pong.nonce());
          default -> {}
        }
        long next = chain.nextHeight();
        if (next > proposed) {
          proposed = next;
          Optional<PeerMessage> due = chain.tryBuildProposal();
          if (due.isPresent()) {
            connection.send(due.get());
            connection.send(new PeerMessage.Ping(FullBlocks.TRANSFERS));
          }
        }
      }
    }
  }
}
