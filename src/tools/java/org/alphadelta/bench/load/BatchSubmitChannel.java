package org.alphadelta.bench.load;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.RequestApi.BatchJson;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;

/** Submits many transactions per HTTP request. */
public record BatchSubmitChannel(RestConnection connection) implements SubmitChannel {
  static final String PATH = "/network/transaction/batch";
  private static final int ACCEPTED = 202;

  @Override
  public int maxBatchSize() {
    return BatchBody.MAX_TRANSACTIONS;
  }

  @Override
  public boolean waitsToFillBatch() {
    return true;
  }

  @Override
  public List<SignedTransaction> send(List<SignedTransaction> transactions) throws IOException {
    List<SignedTransaction> refused = new ArrayList<>();
    // Transactions that fit into a gossip message also fit into a request.
    for (TransactionGossip part : TransactionGossip.batches(transactions)) {
      refused.addAll(post(part.transactions()));
    }
    return refused;
  }

  private List<SignedTransaction> post(List<SignedTransaction> transactions) throws IOException {
    RestConnection.Response response = connection.post(PATH, BatchBody.encode(transactions));
    if (response.status() != ACCEPTED) {
      return transactions;
    }
    String text = response.body().utf8();
    if (!text.contains("urn:adn:problem")) {
      return List.of(); // Parsing would take CPU time from the nodes.
    }
    BatchJson batch = Json.read(text, BatchJson.class);
    return IntStream.range(0, transactions.size())
        .filter(i -> batch.results().get(i).problem().isPresent())
        .mapToObj(transactions::get)
        .toList();
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }
}
