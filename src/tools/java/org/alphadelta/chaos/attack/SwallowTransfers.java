package org.alphadelta.chaos.attack;

import java.util.Set;
import org.alphadelta.chaos.behavior.BuiltIn;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.Message;
import org.alphadelta.chaos.history.MessageKind;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Mode;

/** A member that censors the transfers for which an observer has chosen it as the entry. */
final class SwallowTransfers extends BuiltIn {
  SwallowTransfers() {
    super(
        "Ignores the transactions that peers send, so it neither forwards nor proposes them.",
        "An observer offers its overdue transfers to another member.");
  }

  /** The simulator's mempool is a model that sends to every peer. */
  @Override
  public Set<Mode> runsOn() {
    return CatalogEntry.ON_NODES;
  }

  @Override
  public void receiving(Message message, Context context) {
    if (message.kind() == MessageKind.TRANSACTIONS) {
      message.drop();
    }
  }
}
