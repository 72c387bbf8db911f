package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.Optional;
import java.util.function.Supplier;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.api.json.StateApi.AccountJson;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * The checks before a transaction is sent.
 *
 * @param keySince the earliest generation in which an idempotency key may have been used
 * @param afterSplit whether the user wants to pay on a chain that has been upgraded
 */
public record PaymentChecks(Delivery delivery, int keySince, boolean afterSplit) {
  static final String UNPAID = "This command has paid nothing.";

  /** The running chain, and the receipt of a transfer's idempotency key. */
  record Look(ProvenChain chain, Optional<TxOutcome> receipt) {}

  PaymentChecks withPayer(Payer other) {
    return new PaymentChecks(delivery.withPayer(other), keySince, afterSplit);
  }

  private ProvenChains chains() {
    return delivery.prover().chains();
  }

  /**
   * Returns the checks. Fails with exit code 2 if {@code keySince} is beyond the node's generation.
   */
  public static PaymentChecks of(Delivery delivery, int keySince, boolean afterSplit) {
    ProvenChains chains = delivery.prover().chains();
    // A number of days would switch the search for earlier payments off.
    if (keySince > chains.pair().id().generation()) {
      throw OperatorError.usage(
          "--key-since takes a generation, and the node runs "
              + chains.pair().id()
              + ". Give that generation or an earlier one.");
    }
    return new PaymentChecks(delivery, keySince, afterSplit);
  }

  /** Reads from the node, and waits for it to restart, catch up or open a chain. */
  <T> T readWithRetry(Supplier<T> request) throws InterruptedException {
    return readWithRetry(request, true);
  }

  private <T> T readWithRetry(Supplier<T> request, boolean isPatient) throws InterruptedException {
    while (true) {
      try {
        chains().reconnectAndFollowUpgrade();
        return request.get();
      } catch (OperatorError failure) {
        boolean isLeft = failure.hasCode(LeftBehind.CODE);
        boolean mayWait = isPatient && (!isLeft || delivery.waits());
        if (!mayWait || !delivery.prover().deadline().awaitNextPoll()) {
          throw new OperatorError(
              (isLeft ? failure : failure.toInconclusive()).exitCode(),
              failure.lines().getFirst() + " " + UNPAID);
        }
      }
    }
  }

  ProvenChain proveRunningChain(ChainKind kind) {
    try {
      return chains().fetchProvenHead(chains().runningChain(kind), delivery.payer().key());
    } catch (OperatorError unproven) {
      throw unproven.exitCode() == ExitCode.UNREACHABLE
          ? unproven
          : findLeftBehindRefusal(kind).orElse(unproven);
    }
  }

  /**
   * A node that has only an upgrade's certificate can prove neither its newest block nor the split.
   * It says why if it is asked for its current state.
   */
  private Optional<OperatorError> findLeftBehindRefusal(ChainKind kind) {
    try {
      chains().node().get("/network/" + kind + "/mempool/account/" + delivery.payer().key().hex());
      return Optional.empty();
    } catch (OperatorError refusal) {
      return refusal.hasCode(LeftBehind.CODE) ? Optional.of(refusal) : Optional.empty();
    }
  }

  Look proveChainAndReceipt(ChainKind kind, Payload payload) throws InterruptedException {
    Optional<ReceiptSearch> search =
        payload instanceof TransferPublic transfer && transfer.idempotent()
            ? Optional.of(
                new ReceiptSearch(
                    chains(),
                    readWithRetry(delivery.payer()::fetchKeys),
                    transfer.nonce(),
                    keySince))
            : Optional.empty();
    Look here =
        readWithRetry(
            () -> {
              ProvenChain chain = proveRunningChain(kind);
              return new Look(chain, search.flatMap(key -> key.findOnChain(chain)));
            });
    return new Look(
        here.chain(),
        here.receipt().isPresent() || search.isEmpty()
            ? here.receipt()
            : readWithRetry(() -> search.get().findOnEarlierOrOtherChain(kind), false));
  }

  /** Sends exactly this transaction, unless its outcome is known already. */
  public TransactionReport sendUnlessOutcomeKnown(Transaction transaction)
      throws InterruptedException {
    Look look;
    try {
      look = proveChainAndReceipt(transaction.chain().kind(), transaction.payload());
    } catch (OperatorError failure) {
      // Exit code 3 would say that the transaction can never count, but it may have been paid.
      throw failure.toInconclusive();
    }
    ProvenChain chain = look.chain();
    boolean isHere = chain.id().equals(transaction.chain());
    Optional<TxOutcome> outcome =
        look.receipt().isPresent() || (isHere && afterSplit)
            ? look.receipt()
            : readWithRetry(() -> delivery.prover().proveOutcome(transaction), delivery.waits());
    if (outcome.isPresent()) {
      return Verdicts.toReport(transaction, outcome.get());
    }
    requireNotClosedByUpgrade(chain);
    Optional<Fee> fee = readWithRetry(() -> Fee.estimate(chain, transaction));
    Delivery.Offer offer =
        readWithRetry(() -> delivery.isPending(transaction))
            ? Delivery.Offer.ACCEPTED
            : Delivery.Offer.UNSURE;
    if (isHere && offer == Delivery.Offer.UNSURE) {
      requireSequenceAndFunds(
          transaction,
          readWithRetry(
              () -> chains().reader(chain.id()).fetchAccountIncludingMempool(chain.owner())),
          fee);
      offer = delivery.sendFirstTime(transaction);
    }
    return delivery
        .resendAndAwaitOutcome(transaction, offer)
        .map(end -> Verdicts.toReport(transaction, end))
        .orElseGet(() -> TransactionReport.of(transaction, fee).withPendingStatus());
  }

  /** A command that waits accepts another number than the next, because the node may be behind. */
  private void requireSequenceAndFunds(
      Transaction transaction, AccountJson sender, Optional<Fee> fee) {
    if (transaction.sequence() == sender.nextSequence()) {
      if (transaction.payload() instanceof TransferPublic transfer && fee.isPresent()) {
        requireAffordable(transaction, transfer, sender, fee.get());
      }
    } else if (!delivery.waits()) {
      throw OperatorError.no(
          lenientFormat(
              "Nothing was sent: the sequence number is %s, but the next one on this node is %s. %s",
              transaction.sequence(),
              sender.nextSequence(),
              transaction.sequence() < sender.nextSequence()
                  ? "Another transaction has it, perhaps an earlier attempt of this payment. Add --wait to see which."
                  : "Send the earlier transactions first. If the node is behind, add --wait."));
    }
  }

  /** Returns whether an upgrade has closed a chain for this command. */
  boolean isClosedByUpgrade(ProvenChain chain) {
    return chain
        .splitHeader()
        .filter(last -> !afterSplit || last.nextCommittee().equals(Committee.EMPTY.hash()))
        .isPresent();
  }

  void requireNotClosedByUpgrade(ProvenChain chain) {
    if (isClosedByUpgrade(chain)) {
      throw OperatorError.no(
          lenientFormat(
              "Nothing was sent: %s was upgraded at block %s, and later transfers do not count. Use a node of the new chain. This node's operator can run 'adn upgrade follow', or stay by setting adn.genesis.follow to chain.",
              chain.id(), chain.heightCappedAtSplit()));
    }
  }

  static void requireUnexpired(ProvenChain chain, TransferPublic transfer) {
    if (transfer.isExpiredAt(chain.heightCappedAtSplit() + 1)) {
      throw OperatorError.no(
          lenientFormat(
              "Nothing was paid: --last-valid-height is %s, but %s is at height %s. Give a later height.",
              transfer.lastValidHeight(), chain.id(), chain.heightCappedAtSplit()));
    }
  }

  /**
   * Checks the highest fee and the balance. The own node checks the balance itself, after it has
   * checked that the key is its own.
   */
  void requireAffordable(
      Transaction transaction, TransferPublic transfer, AccountJson sender, Fee fee) {
    Optional<String> excess = fee.describeIfAboveLimit(transaction);
    if (excess.isPresent()) {
      throw OperatorError.no("Nothing was sent. " + excess.get());
    }
    if (delivery.payer() instanceof Payer.Local && !fee.isAffordable(transfer, sender)) {
      long most = Math.max(0, sender.balance()) - fee.credits();
      throw OperatorError.no(
          lenientFormat(
              "Nothing was sent: %s has %s available on %s, too little for %s plus a fee of %s. %s",
              new Address(transaction.chain().network(), transaction.sender()),
              Quantities.formatCredits(sender.balance()),
              transaction.chain().kind(),
              Quantities.formatCredits(transfer.amount()),
              Quantities.formatCredits(fee.credits()),
              most > 0
                  ? "Send at most " + Quantities.formatCredits(most) + "."
                  : "Check the key and the chain, or fund the account."));
    }
  }
}
