package org.alphadelta.chaos.workload;

import java.util.List;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Lets the state grow by one account with each transfer. */
public final class NewAccounts implements Workload {
  private long accounts;

  @Override
  public String description() {
    return "Sends each transfer to a new account, so that the state keeps growing.";
  }

  @Override
  public List<SignedTransaction> next(Client client) {
    return List.of(
        client.sign(new TransferPublic(Roster.deriveKeys("account " + accounts++).publicKey(), 1)));
  }
}
