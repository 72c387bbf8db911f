package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.operator.client.ChainReader;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Finds the transaction that has used a sequence number, on a node without an index. It bisects the
 * account's stored states, and reads the blocks below the oldest one. The caller must verify the
 * block.
 */
record SequenceSearch(ChainReader chain, PublicKey sender, long sequence) {
  record Place(long height, Hash transaction) {}

  /**
   * Searches up to a height at which the number is used. Fails with exit code 4 if it finds
   * nothing.
   */
  Place find(long usedAt, Deadline deadline) {
    long top = bisectFirstUsedHeight(usedAt);
    for (long height = top; height > 0; height--) {
      deadline.requireTimeForAnotherBlock(top - height);
      for (SignedTransaction signed : chain.fetchBlock(height).block().transactions()) {
        if (signed.transaction().sender().equals(sender)
            && signed.transaction().sequence() == sequence) {
          return new Place(height, signed.id());
        }
      }
    }
    throw OperatorError.cannotTell(
        lenientFormat(
            "Sequence number %s is used, but %s shows no block of %s that used it. Ask a node that has the chain from before the upgrade.",
            sequence, chain.node(), chain.id()));
  }

  private long bisectFirstUsedHeight(long usedAt) {
    long low = 0;
    long high = usedAt;
    while (high - low > 1) {
      long middle = low + (high - low) / 2;
      if (isSequenceUsedAt(middle)) {
        high = middle;
      } else {
        low = middle;
      }
    }
    return high;
  }

  private boolean isSequenceUsedAt(long height) {
    record Entry(AccountJson value) {}
    return chain
        .node()
        .getIfFound(chain.path(chain.accountKey(sender)) + "&height=" + height, Entry.class)
        .filter(entry -> entry.value().nextSequence() > sequence)
        .isPresent();
  }
}
