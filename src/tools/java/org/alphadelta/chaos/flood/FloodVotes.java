package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.function.ToLongFunction;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.WireClient;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.PeerMessage;

/** A member's votes, as fast as the victim reads. Handled: votes before a ping that is answered. */
record FloodVotes(
    FloodKind kind, GenesisPairId pair, Signer key, ToLongFunction<ChainKind> working, long seed)
    implements FloodAttack {
  @Override
  public void at(AttackSession visit) throws IOException, InterruptedException {
    FloodSource source = new FloodSource(pair, key, working, seed + visit.victim().p2pPort());
    try (WireClient line = visit.shake()) {
      visit.listen(line, FrameKind.PONG, 0);
      long made = 0;
      try {
        while (visit.goesOn()) {
          byte[] batch = source.next(kind);
          line.write(batch);
          line.send(new PeerMessage.Ping(source.made() - made));
          made = source.made();
          visit.pace(batch.length);
        }
      } catch (IOException refused) {
        visit.handled(made > 0 && visit.goesOn() ? 1 : 0);
        throw refused;
      }
    }
  }
}
