package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.operator.client.Deadline;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Makes one payment, at most once (docs/design.md#payments). All attempts have the same nonce, and
 * one follows another only after proof that the earlier one can never count.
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

  /**
   * Makes the payment, or finishes the one that an earlier run of the command has begun.
   *
   * @param sequence the only number to sign; empty for the first that the payment can get
   */
  public TransactionReport pay(Optional<Long> sequence) throws IOException, InterruptedException {
    Resumption earlier = new Resumption(preflight, order, terms);
    if (order.key().isPresent()) {
      Optional<TransactionReport> paid = earlier.findPaymentOfUncleanKey(order.key().get());
      if (paid.isPresent()) {
        return paid.get();
      }
    }
    Optional<Transaction> open = earlier.tryResumeAttempt(sequence);
    if (open.isPresent()) {
      return new Payment(
              preflight.withPayer(delivery.payer().withKey(open.get().sender())),
              order,
              terms.withNonce(((TransferPublic) open.get().payload()).nonce()),
              lock)
          .resume(open.get(), sequence.isPresent());
    }
    return sequence.isPresent() ? payExactly(sequence.get()) : payUntilProven(Optional.empty());
  }

  /**
   * A higher fee limit replaces the attempt. Both have one sequence number, so only one can pay.
   */
  private TransactionReport resume(Transaction open, boolean isExact)
      throws IOException, InterruptedException {
    var noted = (TransferPublic) open.payload();
    Transaction attempt =
        new Transaction(
            open.chain(),
            open.sender(),
            open.sequence(),
            noted.withMaxFee(Math.max(noted.maxFee(), order.maxFee().orElse(0L))));
    OutcomeProver prover = delivery.prover();
    Optional<TxOutcome> outcome = prover.deadline().tryRequest(() -> prover.proveOutcome(open));
    if (outcome.isEmpty()) {
      outcome = delivery.resendAndAwaitOutcome(attempt, Delivery.Offer.UNSURE);
    }
    if (outcome.isEmpty()) {
      return TransactionReport.of(attempt, Optional.empty()).withPendingStatus();
    }
    if (outcome.get() instanceof TxOutcome.Included) {
      return Verdicts.toReport(attempt, outcome.get());
    }
    // With --after-split, the attempt was never meant to count, so the split has not ended it.
    if (outcome.get() instanceof TxOutcome.Missed(Optional<TxOutcome.Included> late)
        && preflight.afterSplit()
        && chains.isRunning(open.chain())) {
      if (late.isPresent()) {
        return Verdicts.toReport(late.get());
      }
      if (preflight.readWithRetry(() -> isInMempool(open))) {
        return TransactionReport.of(open, Optional.empty()).withPendingStatus();
      }
    }
    Lost lost = new Lost(attempt, outcome.get());
    if (!isExact) {
      return payUntilProven(Optional.of(lost));
    }
    return outcome.get() instanceof TxOutcome.Replaced
            || !canRetryOn(lost, chains.runningChain(order.chain()))
        ? Verdicts.toReport(attempt, outcome.get())
        : payExactly(attempt.sequence());
  }

  private boolean isInMempool(Transaction sent) {
    return chains
        .reader(sent.chain())
        .fetchStatusIfIndexed(sent.id())
        .filter(known -> known.status() == TransactionStatus.PENDING)
        .isPresent();
  }

  private TransactionReport payExactly(long sequence) throws InterruptedException {
    ProvenChain chain = preflight.readWithRetry(() -> preflight.proveRunningChain(order.chain()));
    order.requireNetwork(chain.id(), chains.node());
    Fee fee = preflight.readWithRetry(() -> Fee.estimate(chain, terms));
    return preflight.sendUnlessOutcomeKnown(
        buildTransaction(chain, sequence, order.maxFee().orElse(fee.credits())));
  }

  /** Signs one attempt after another. {@code earlier} is one that can never count. */
  private TransactionReport payUntilProven(Optional<Lost> earlier)
      throws IOException, InterruptedException {
    Deadline deadline = delivery.prover().deadline();
    Optional<Lost> lost = earlier;
    boolean hasNotedSplit = false;
    boolean mayWait;
    PaymentChecks.Look look;
    do {
      look = proveChainAndReceipt(lost);
      ProvenChain chain = look.chain();
      if (look.receipt().isPresent()) {
        return lost.isPresent()
            ? Verdicts.toReport(lost.get().transaction(), look.receipt().get())
            : new Resumption(preflight, order, terms).toReport(chain, terms, look.receipt().get());
      }
      if (lost.isPresent() && !canRetryOn(lost.get(), chain.id())) {
        return Verdicts.toReport(lost.get().transaction(), lost.get().outcome());
      }
      // On a chain that has split, the node may be about to open the new one.
      boolean isClosed = preflight.isClosedByUpgrade(chain);
      mayWait = !isClosed || delivery.waits() || awaitsNewChain(chain.id());
      if (isClosed && mayWait && !hasNotedSplit) {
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
    } while (mayWait && deadline.awaitNextPoll());
    if (lost.isPresent()) {
      if (delivery.payer().keepsOrders()) {
        throw delivery.outcomeUnknownError(lost.get().transaction());
      }
      return Verdicts.toReport(lost.get().transaction(), lost.get().outcome());
    }
    preflight.requireNotClosedByUpgrade(look.chain());
    throw deadline.timeoutError("the node to take the transfer", PaymentChecks.UNPAID);
  }

  private PaymentChecks.Look proveChainAndReceipt(Optional<Lost> lost) throws InterruptedException {
    try {
      return preflight.proveChainAndReceipt(order.chain(), terms);
    } catch (OperatorError failure) {
      // The attempt is lost, but the node has the order, and signs it again.
      if (lost.isPresent() && delivery.payer().keepsOrders()) {
        throw delivery.outcomeUnknownError(lost.get().transaction());
      }
      throw failure;
    }
  }

  /**
   * The node may have moved on since the command saw the split, and is then no longer upgrading.
   */
  private boolean awaitsNewChain(ChainId closed) throws InterruptedException {
    return preflight.readWithRetry(delivery.payer()::awaitsUpgrade)
        || preflight.readWithRetry(() -> !chains.isRunning(closed));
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
      // The user has seen the limit of the first attempt, so only the user changes it.
      long maxFee = order.maxFee().or(() -> lost.map(Lost::maxFee)).orElse(fee.credits());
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
      Delivery.Offer offer = offer(transaction, sender.get(), fee, lost.isPresent());
      // A number that must be kept is followed, until a block shows who has used it.
      if (offer == Delivery.Offer.UNSIGNED && sequence == next) {
        delivery.note().finish();
        return Optional.empty();
      }
      return Optional.of(new Attempt(transaction, fee, offer));
    }
  }

  /** A refusal of a later attempt says nothing about the order that the node already keeps. */
  private Delivery.Offer offer(
      Transaction transaction, AccountJson sender, Fee fee, boolean isRetry) {
    try {
      preflight.requireAffordable(transaction, terms, sender, fee);
      return delivery.sendFirstTime(transaction);
    } catch (OperatorError refusal) {
      throw isRetry && delivery.payer().keepsOrders() ? refusal.toInconclusive() : refusal;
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
    // An approval names the height, so a default that moves with the chain would never fit it. And
    // a height would keep a kept order from crossing an upgrade.
    long last =
        delivery.payer().needsApproval() || delivery.payer().keepsOrders()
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
