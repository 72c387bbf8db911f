package org.alphadelta.actor.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.CostlyCheck;
import org.alphadelta.ledger.pool.TransactionPool.Check;

/**
 * The costly checks of one screened batch of transactions. {@link SignatureChecks} runs them one at
 * a time, so a proposal with many keys takes as many turns as that many transfers.
 */
final class BatchVerification {
  private final List<CostlyCheck> steps = new ArrayList<>();
  private final List<SignedTransaction> applying = new ArrayList<>();

  /** The number of {@link #steps} after which each transaction of {@link #applying} is valid. */
  private final List<Integer> ends = new ArrayList<>();

  private Optional<Rejection> failure = Optional.empty();

  /**
   * Plans the checks of the transactions that passed the mempool's screening.
   *
   * <p>A refused transaction needs no further check. But if a peer gossiped refused governance
   * transactions, the signature of one of them is verified. The peer has paid for that check, and
   * could otherwise send forgeries in a member's name without ever being disconnected.
   */
  BatchVerification(TransactionBatch batch, List<Check> screened) {
    Optional<SignedTransaction> sample = Optional.empty();
    for (int i = 0; i < screened.size(); i++) {
      SignedTransaction signed = batch.transactions().get(i);
      if (screened.get(i) instanceof Check.Applies(Committee committee)) {
        steps.addAll(CostlyCheck.of(signed, committee));
        applying.add(signed);
        ends.add(steps.size());
      } else if (screened.get(i) instanceof Check.Refused
          && batch instanceof TransactionBatch.Gossiped
          && !(signed.transaction().payload() instanceof Payload.TransferPublic)) {
        sample = Optional.of(signed);
      }
    }
    sample.map(CostlyCheck.OfSignature::new).ifPresent(steps::add);
  }

  List<CostlyCheck> steps() {
    return steps;
  }

  /** Runs one step, and remembers why it failed. */
  boolean passes(CostlyCheck step, SignatureVerifier verifier) {
    failure = step.run(verifier);
    return failure.isEmpty();
  }

  Optional<Rejection> failure() {
    return failure;
  }

  /** Returns the transactions whose steps are all among the first {@code passed} steps. */
  List<SignedTransaction> valid(int passed) {
    return applying.subList(0, (int) ends.stream().filter(end -> end <= passed).count());
  }
}
