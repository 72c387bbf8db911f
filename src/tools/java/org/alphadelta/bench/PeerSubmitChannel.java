package org.alphadelta.bench;

import java.io.IOException;
import java.util.List;
import org.alphadelta.harness.WireClient;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.wire.Limits;
import org.alphadelta.wire.PeerMessage;

/** A peer connection: transactions in gossip, which nobody answers. */
record PeerSubmitChannel(WireClient client) implements SubmitChannel {
  PeerSubmitChannel {
    Thread.ofPlatform().daemon().name("bench-pings").start(() -> answerPings(client));
  }

  private static void answerPings(WireClient client) {
    try {
      while (true) {
        client.next();
      }
    } catch (IOException hungUp) {
      // The next send says so.
    }
  }

  @Override
  public int most() {
    return Limits.MAX_GOSSIPED_TRANSACTIONS;
  }

  @Override
  public List<SignedTransaction> send(List<SignedTransaction> transactions) throws IOException {
    for (PeerMessage.TransactionGossip one : PeerMessage.TransactionGossip.batches(transactions)) {
      client.send(one);
    }
    return List.of();
  }

  @Override
  public void close() {
    client.close();
  }
}
