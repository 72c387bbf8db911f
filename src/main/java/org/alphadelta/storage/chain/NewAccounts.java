package org.alphadelta.storage.chain;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Finds the transfers that create an account. A store notes them even while its index by account is
 * off, because their fees cannot be derived once the state is gone.
 */
final class NewAccounts {
  private NewAccounts() {}

  /** Returns the indexes of such transfers for each of the blocks that follow a state. */
  static List<BitSet> of(List<Block> blocks, ChainState before) {
    Set<PublicKey> existing = new HashSet<>();
    List<BitSet> all = new ArrayList<>();
    for (Block block : blocks) {
      BitSet creating = new BitSet();
      for (int i = 0; i < block.transactions().size(); i++) {
        Transaction transaction = block.transactions().get(i).transaction();
        if (transaction.payload() instanceof Payload.TransferPublic transfer) {
          creating.set(
              i,
              before.findAccount(transfer.recipient()).isEmpty()
                  && existing.add(transfer.recipient()));
        } else {
          existing.add(transaction.sender());
        }
      }
      all.add(creating);
    }
    return all;
  }
}
