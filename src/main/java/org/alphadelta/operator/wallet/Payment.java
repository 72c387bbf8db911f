package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Makes one payment, at most once (ADR 142). All attempts have the same nonce, and one follows
 * another only after proof that the earlier one can never count.
 */
public final class Payment {
  private final Delivery delivery;
  private final PaymentChecks preflight;
  private final ProvenChains chains;
  private final PaymentOrder order;
  private final TransferPublic terms;
  private final Supplier<Closeable> lock;

  private record Attempt(Transaction transaction, Fee fee, Delivery.Offer offer) {}

  private record Lost(Transaction transaction, TxOutcome outcome) {
    long maxFee() {
      return ((TransferPublic) transaction.payload()).maxFee();
    }
  }

  /** {@code lock} keeps the commands of one machine from choosing the same sequence number. */
  public Payment(
      PaymentChecks preflight, PaymentOrder order, TransferPublic terms, Supplier<Closeable> lock) {
    this.delivery = preflight.delivery();
    this.preflight = preflight;
    this.chains = delivery.prover().chains();
    this.order = order;
    this.terms = terms;
    this.lock = lock;
  }

  /** Pays with this sequence number and no other. */
  public TransactionReport pay(long sequence) throws InterruptedException {
    ProvenChain chain = preflight.readWithRetry(() -> preflight.proveRunningChain(order.chain()));
    order.requireNetwork(chain.id(), chains.node());
    Fee fee = preflight.readWithRetry(() -> Fee.estimate(chain, terms));
    return preflight.sendUnlessOutcomeKnown(
        buildTransaction(chain, sequence, order.maxFee().orElse(fee.credits())));
  }

  /** Pays with the first sequence number that it can get. */
  public TransactionReport pay() throws IOException, InterruptedException {
    Deadline deadline = delivery.prover().deadline();
    Optional<Lost> lost = Optional.empty();
    boolean hasNotedSplit = false;
    PaymentChecks.Look look;
    do {
      look = preflight.proveChainAndReceipt(order.chain(), terms);
      ProvenChain chain = look.chain();
      if (look.receipt().isPresent()) {
        TransactionReport first =
            Verdicts.toReport(buildTransaction(chain, 0, terms.maxFee()), look.receipt().get());
        delivery
            .shell()
            .printNote("note: this idempotency key has already paid. This is that payment.");
        return first;
      }
      if (lost.isPresent() && !canRetryOn(lost.get(), chain.id())) {
        break;
      }
      // On a chain that has split, the node may be about to open the new one.
      boolean isClosed = preflight.isClosedByUpgrade(chain);
      if (isClosed && delivery.waits() && !hasNotedSplit) {
        hasNotedSplit = true;
        delivery
            .shell()
            .printNote(
                lenientFormat(
                    "note: %s was upgraded at block %s; waiting up to %s s for this node to open the new chain. If it stays behind, use another node.",
                    chain.id(), chain.heightCappedAtSplit(), deadline.remainingSeconds()));
      }
      Optional<Attempt> attempt = isClosed ? Optional.empty() : trySend(chain, lost);
      if (attempt.isPresent()) {
        Transaction sent = attempt.get().transaction();
        Optional<TxOutcome> outcome = delivery.resendAndAwaitOutcome(sent, attempt.get().offer());
        if (outcome.isEmpty()) {
          return TransactionReport.of(sent, Optional.of(attempt.get().fee())).withPendingStatus();
        }
        if (outcome.get() instanceof TxOutcome.Included
            || outcome.get() instanceof TxOutcome.KeyUsed) {
          return Verdicts.toReport(sent, outcome.get());
        }
        lost = Optional.of(new Lost(sent, outcome.get()));
      }
    } while ((delivery.waits() || !preflight.isClosedByUpgrade(look.chain()))
        && deadline.awaitNextPoll());
    if (lost.isPresent()) {
      return Verdicts.toReport(lost.get().transaction(), lost.get().outcome());
    }
    preflight.requireNotClosedByUpgrade(look.chain());
    throw deadline.timeoutError("the node to take the transfer", PaymentChecks.UNPAID);
  }

  /**
   * The user's height and address hold for one chain, and a sequence number only while it is
   * inherited.
   */
  private boolean canRetryOn(Lost lost, ChainId next) throws InterruptedException {
    ChainId before = lost.transaction().chain();
    if (terms.lastValidHeight() > 0) {
      return next.equals(before) && lost.outcome() instanceof TxOutcome.Replaced;
    }
    return next.equals(before)
        || (next.network() == before.network()
            && preflight.readWithRetry(() -> chains.inheritsAccountsFrom(before)));
  }

  /** Returns empty if nothing was sent, and it is worth trying again. */
  private Optional<Attempt> trySend(ProvenChain chain, Optional<Lost> lost) throws IOException {
    order.requireNetwork(chain.id(), chains.node());
    Closeable held = lock.get();
    try (held) {
      Deadline deadline = delivery.prover().deadline();
      Optional<Fee> expected = deadline.tryRequest(() -> Optional.of(Fee.estimate(chain, terms)));
      Optional<AccountJson> sender =
          deadline.tryRequest(
              () -> Optional.of(chain.reader().fetchAccountIncludingMempool(chain.owner())));
      if (expected.isEmpty() || sender.isEmpty()) {
        return Optional.empty();
      }
      Fee fee = expected.get();
      // The user has seen the limit of the first attempt, so no later one raises it.
      long maxFee = lost.map(Lost::maxFee).or(order::maxFee).orElse(fee.credits());
      long next = Math.max(0, sender.get().nextSequence());
      long sequence = lost.map(last -> chooseSequenceForRetry(last, next)).orElse(next);
      Transaction transaction = buildTransaction(chain, sequence, maxFee);
      PaymentChecks.requireUnexpired(chain, terms);
      // The transfer that has taken the credits may be a pending one with the same idempotency key.
      if (sequence > next
          || (terms.idempotent()
              && !fee.isAffordable(terms, sender.get())
              && next > chain.fetchProvenAccount().nextSequence())) {
        return Optional.empty();
      }
      preflight.requireAffordable(transaction, terms, sender.get(), fee);
      Delivery.Offer offer = delivery.sendFirstTime(transaction);
      // A number that must be kept is followed, until a block shows who has used it.
      return offer == Delivery.Offer.UNSIGNED && sequence == next
          ? Optional.empty()
          : Optional.of(new Attempt(transaction, fee, offer));
    }
  }

  /**
   * Keeps the number unless a rival has used it. Old validator keys can forge an expiry or a split,
   * but no rival, and the chain executes each number once.
   */
  private long chooseSequenceForRetry(Lost lost, long next) {
    long number = lost.transaction().sequence();
    if (terms.idempotent()) {
      return next;
    }
    return lost.outcome() instanceof TxOutcome.Replaced ? Math.max(next, number + 1) : number;
  }

  private Transaction buildTransaction(ProvenChain chain, long sequence, long maxFee) {
    // An approval names the height, so a default that moves with the chain would never fit it.
    long last =
        delivery.payer().needsApproval()
            ? terms.lastValidHeight()
            : order.chooseLastValidHeight(chain.head().height(), chain.nextBlockParameters());
    return new Transaction(
        chain.id(),
        chain.owner(),
        sequence,
        new TransferPublic(
            terms.recipient(),
            terms.amount(),
            terms.memo(),
            terms.nonce(),
            last,
            terms.idempotent(),
            maxFee));
  }
}
