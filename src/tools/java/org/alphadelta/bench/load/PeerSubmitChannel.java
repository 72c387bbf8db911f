package org.alphadelta.bench.load;

import java.io.IOException;
import java.util.List;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerMessage;

/** Submits transactions as gossip over a peer connection. The node does not respond to them. */
public record PeerSubmitChannel(WireClient client) implements SubmitChannel {
  public PeerSubmitChannel {
    Thread.ofPlatform().daemon().name("bench-pings").start(() -> answerPings(client));
  }

  private static void answerPings(WireClient client) {
    try {
      while (true) {
        client.next();
      }
    } catch (IOException disconnected) {
      // The next send reports the closed connection.
    }
  }

  @Override
  public int maxBatchSize() {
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
