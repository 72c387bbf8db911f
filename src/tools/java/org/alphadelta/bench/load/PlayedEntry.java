package org.alphadelta.bench.load;

import java.util.List;
import org.alphadelta.harness.played.PlayedCommittee;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Submits to the played members. Sending threads may share it. */
public record PlayedEntry(PlayedCommittee played) implements SubmitChannel {
  @Override
  public List<SignedTransaction> send(List<SignedTransaction> transfers) {
    transfers.forEach(played::enter);
    return List.of();
  }

  @Override
  public void close() {}
}
