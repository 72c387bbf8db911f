package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.PeerMessage;

/**
 * An attack in which a committee member sends batches of votes as fast as the attacked node reads
 * them. A ping follows each batch. When the node responds to the ping, the test counts the batch as
 * handled.
 */
record FloodVotes(
    FloodKind kind, GenesisPairId pair, Signer key, ToLongFunction<ChainKind> working, long seed)
    implements FloodAttack {
  @Override
  public void at(AttackSession session) throws IOException, InterruptedException {
    FloodSource source =
        new FloodSource(pair, key, working, seed + session.victim().p2p().getPort());
    try (WireClient connection = session.handshake()) {
      session.listen(connection, FrameKind.PONG, 0);
      long made = 0;
      try {
        while (session.isActive()) {
          byte[] batch = source.next(kind);
          connection.write(batch);
          connection.send(new PeerMessage.Ping(source.made() - made));
          made = source.made();
          session.pace(batch.length);
        }
      } catch (IOException refused) {
        session.handled(made > 0 && session.isActive() ? 1 : 0);
        throw refused;
      }
    }
  }
}
