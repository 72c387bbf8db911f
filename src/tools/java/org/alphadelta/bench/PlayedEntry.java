package org.alphadelta.bench;

import java.util.List;
import org.alphadelta.harness.played.PlayedCommittee;
import org.alphadelta.ledger.SignedTransaction;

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
