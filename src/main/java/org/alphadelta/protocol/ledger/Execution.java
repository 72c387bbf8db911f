package org.alphadelta.protocol.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.BlockLimits;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Executes blocks, as pure functions. On the Alpha chain, the upgrade proposals that are due at the
 * block's height are first approved or rejected. Then the transactions are applied in order. One
 * invalid transaction makes the whole block invalid.
 */
public final class Execution {
  private Execution() {}

  public static ExecutionResult execute(
      ChainState before,
      BlockContext context,
      List<SignedTransaction> transactions,
      SignatureVerifier verifier) {
    if (transactions.size() > BlockLimits.MAX_TRANSACTIONS) {
      return rejectTooLarge("transactions", transactions.size(), BlockLimits.MAX_TRANSACTIONS);
    }
    long bytes = 0;
    WorkingState working = new WorkingState(before, context, verifier);
    for (int i = 0; i < transactions.size(); i++) {
      SignedTransaction next = transactions.get(i);
      int size = next.size();
      bytes += size;
      if (bytes > context.parameters().maxBlockBytes()) {
        return rejectTooLarge("transaction bytes", bytes, context.parameters().maxBlockBytes());
      }
      Optional<Rejection> rejection = working.apply(next, size);
      if (rejection.isPresent()) {
        return new ExecutionResult.Refused(
            LedgerRejections.badTransaction(i, next.id(), rejection.get()));
      }
    }
    return new ExecutionResult.Done(working.finish());
  }

  /**
   * Selects the transactions for a new block. It tries the candidates in order, and skips those
   * that are invalid at that point or do not fit.
   */
  public static Selection selectTransactions(
      ChainState before,
      BlockContext context,
      List<SignedTransaction> candidates,
      SignatureVerifier verifier) {
    WorkingState working = new WorkingState(before, context, verifier);
    List<SignedTransaction> taken = new ArrayList<>();
    SortedMap<Hash, Rejection> refused = new TreeMap<>();
    long bytes = 0;
    for (SignedTransaction candidate : candidates) {
      int size = candidate.size();
      if (taken.size() == BlockLimits.MAX_TRANSACTIONS) {
        break;
      }
      if (bytes + size > context.parameters().maxBlockBytes()) {
        continue;
      }
      Optional<Rejection> rejection = working.apply(candidate, size);
      if (rejection.isPresent()) {
        refused.put(candidate.id(), rejection.get());
      } else {
        bytes += size;
        taken.add(candidate);
      }
    }
    return new Selection(taken, working.finish(), refused);
  }

  private static ExecutionResult rejectTooLarge(String what, long size, long limit) {
    return new ExecutionResult.Refused(LedgerRejections.blockTooLarge(what, size, limit));
  }
}
