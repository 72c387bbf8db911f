package org.alphadelta.bench;

import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.harness.played.PlayedCommittee;
import java.util.List;
/** Submits to the played members. Sending threads may share it. */
record PlayedEntry(PlayedCommittee played) implements SubmitChannel {
  @Override
  public List<SignedTransaction> send(List<SignedTransaction> transfers) {
    transfers.forEach(played::enter);
    return List.of();
  }

  @Override
  public void close() {}
}
