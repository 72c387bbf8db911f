package org.alphadelta.bench.load;

import java.io.IOException;
import java.util.List;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Submits one transaction per HTTP request. */
public record RestSubmitChannel(RestConnection connection) implements SubmitChannel {
  static final String PATH = "/network/transaction/broadcast";
  private static final int ACCEPTED = 202;

  @Override
  public List<SignedTransaction> send(List<SignedTransaction> transactions) throws IOException {
    int status = connection.post(PATH, transactions.getFirst().canonical()).status();

    return status == ACCEPTED ? List.of() : transactions;
  }

  @Override
  public void close() throws IOException {
    connection.close();
  }
}
