package org.alphadelta.bench;

import java.io.IOException;
import java.util.List;
import org.alphadelta.ledger.SignedTransaction;

/** A way for transactions into one node. One caller at a time. */
interface SubmitChannel extends AutoCloseable {
  /** Most transactions that one call takes. */
  int most();

  /**
   * Sends transactions; returns those that the node refused, as far as it says so.
   *
   * @throws IOException when the node cannot be reached
   */
  List<SignedTransaction> send(List<SignedTransaction> transactions) throws IOException;

  @Override
  void close() throws IOException;
}
