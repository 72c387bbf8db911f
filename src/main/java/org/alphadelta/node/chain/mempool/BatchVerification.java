package org.alphadelta.node.chain.mempool;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.protocol.ledger.pool.CostlyCheck;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * The costly checks of one screened batch of transactions. {@link SignatureChecks} runs them one at
 * a time, so a proposal with many keys takes as many turns as that many transfers.
 */
final class BatchVerification {
  private final List<CostlyCheck> steps = new ArrayList<>();
  private final List<SignedTransaction> applying = new ArrayList<>();

  /** The number of {@link #steps} after which each transaction of {@link #applying} is valid. */
  private final List<Integer> ends = new ArrayList<>();

  private final Map<CostlyCheck, Rejection> failures = new ConcurrentHashMap<>();
  private final List<SignedTransaction> transactions;
  private final List<Check> screened;

  /**
   * Plans the checks of the transactions that passed the mempool's screening.
   *
   * <p>A refused transaction needs no further check. But if a peer gossiped refused governance
   * transactions, the signature of one of them is verified. The peer has paid for that check, and
   * could otherwise send forgeries in a member's name without ever being disconnected.
   */
  BatchVerification(TransactionBatch batch, List<Check> screened) {
    this.transactions = batch.transactions();
    this.screened = screened;
    Optional<SignedTransaction> sample = Optional.empty();
    for (int i = 0; i < screened.size(); i++) {
      SignedTransaction signed = batch.transactions().get(i);
      if (screened.get(i) instanceof Check.Applies(Committee committee)) {
        steps.addAll(CostlyCheck.of(signed, committee));
        applying.add(signed);
        ends.add(steps.size());
      } else if (screened.get(i) instanceof Check.Refused
          && batch instanceof TransactionBatch.Gossiped
          && !signed.isTransfer()) {
        sample = Optional.of(signed);
      }
    }
    sample.map(CostlyCheck.OfSignature::new).ifPresent(steps::add);
  }

  List<CostlyCheck> steps() {
    return steps;
  }

  /** Runs one step, and remembers why it failed. Several threads may call it at once. */
  boolean runStep(CostlyCheck step, SignatureVerifier verifier) {
    Optional<Rejection> failure = step.run(verifier);
    failure.ifPresent(reason -> failures.put(step, reason));
    return failure.isEmpty();
  }

  /** Returns why the step after the first {@code passed} steps failed, if there is one. */
  Optional<Rejection> findFailure(int passed) {
    return passed < steps.size()
        ? Optional.ofNullable(failures.get(steps.get(passed)))
        : Optional.empty();
  }

  /** Returns the transactions whose steps are all among the first {@code passed} steps. */
  List<SignedTransaction> validTransactions(int passed) {
    return applying.subList(0, (int) ends.stream().filter(end -> end <= passed).count());
  }

  /**
   * Returns the result of each transaction, up to and including the first invalid one. A repetition
   * within the batch shares the result of its original, which may have been refused after
   * screening.
   *
   * @param added the mempool's results for the {@link #validTransactions} transactions
   */
  List<Check> results(int passed, List<Check> added) {
    List<Check> results = new ArrayList<>();
    Map<Hash, Check> originals = new HashMap<>();
    Iterator<Check> next = added.iterator();
    for (Check check : screened) {
      if (check instanceof Check.Applies && !next.hasNext()) {
        results.add(new Check.Refused(findFailure(passed).orElseThrow()));
        break;
      }
      Hash id = transactions.get(results.size()).id();
      Check result =
          switch (check) {
            case Check.Applies applies -> next.next();
            case Check.Known known -> originals.getOrDefault(id, known);
            case Check.Refused refused -> refused;
          };
      originals.put(id, result);
      results.add(result);
    }
    return results;
  }
}
