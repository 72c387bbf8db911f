package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.chain.Address;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransactionStatus;
import org.alphadelta.node.api.json.ChainApi.TransactionStatusJson;
import org.alphadelta.node.api.routes.LeftBehind;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.protocol.ledger.LedgerRejections;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Offers one transaction to a node until its outcome is proven. It never signs another. */
public record Delivery(
    OutcomeProver prover,
    Payer payer,
    boolean waits,
    boolean afterSplit,
    OperatorShell shell,
    AttemptNote note) {
  /**
   * The refusals of an honest node that is busy or behind, or that another command has reached
   * first.
   */
  private static final List<String> PASSING =
      List.of(
          LedgerRejections.SEQUENCE_TAKEN,
          LedgerRejections.WRONG_SEQUENCE,
          LedgerRejections.NONCE_PENDING,
          LedgerRejections.NONCE_USED,
          LedgerRejections.TRANSACTION_EXPIRED,
          LedgerRejections.EXPIRES_TOO_SOON,
          LedgerRejections.FEE_ABOVE_LIMIT,
          LedgerRejections.MEMPOOL_FULL,
          "overloaded",
          "wrong-chain",
          "chain-concluded");

  /** A transaction that the node does not hold is offered again on every fourth poll. */
  private static final int POLLS_PER_OFFER = 4;

  /** The longest wait at the node. Only polls notice an upgrade, so they take over after that. */
  private static final long MAX_WAIT_SECONDS = 10;

  /** The node's answer to the first offer. */
  enum Offer {
    ACCEPTED,
    /** The transaction may have arrived. */
    UNSURE,
    /** The operator's own node has declined for now, so the transaction does not exist. */
    UNSIGNED
  }

  Delivery withPayer(Payer other) {
    return new Delivery(prover, other, waits, afterSplit, shell, note);
  }

  /** Only a node that needs the parameter gets it, because release 0.5.0 refuses it as unknown. */
  private void send(Transaction transaction) {
    try {
      payer.send(transaction, "");
    } catch (OperatorError failure) {
      if (!afterSplit || !failure.hasCode(LeftBehind.CODE)) {
        throw failure;
      }
      payer.send(transaction, "?" + LeftBehind.AFTER_SPLIT + "=true");
    }
  }

  /** Offers a transaction for the first time. Fails if the refusal is not of a passing kind. */
  Offer sendFirstTime(Transaction transaction) {
    note.record(transaction);
    try {
      send(transaction);
      return Offer.ACCEPTED;
    } catch (OperatorError failure) {
      boolean isRefused = failure.exitCode() == ExitCode.NO;
      boolean isBelieved = isRefused && payer instanceof Payer.Validator;
      // From the own node, "not-ready" may mean a missing token, which its operator must hear of.
      boolean isOpening = !isBelieved && failure.hasCode("not-ready");
      if (isRefused && !isOpening && PASSING.stream().noneMatch(code -> failure.hasCode(code))) {
        if (isBelieved) {
          note.finish();
          throw failure;
        }
        throw OperatorError.cannotTell(
            lenientFormat(
                "%s The node may have kept transaction %s. %s",
                failure.lines().getFirst(),
                transaction.id(),
                describeNextStep(prover, transaction, note.isKept())));
      }
      prover.deadline().recordFailure(failure);
      return isBelieved ? Offer.UNSIGNED : Offer.UNSURE;
    }
  }

  /**
   * Returns the outcome of an offered transaction. A command that does not wait gets empty once the
   * node holds it.
   *
   * @throws OperatorError with exit code 4 if nothing is proven in time, or the fee has risen too
   *     far
   */
  Optional<TxOutcome> resendAndAwaitOutcome(Transaction sent, Offer first)
      throws InterruptedException {
    note.record(sent);
    if (!waits && first == Offer.ACCEPTED) {
      return Optional.empty();
    }
    shell.printNote(
        lenientFormat(
            "sent transaction %s with sequence %s%s; waiting for its block",
            sent.id(),
            sent.sequence(),
            sent.payload() instanceof TransferPublic transfer
                ? " and a fee of at most " + Quantities.formatCredits(transfer.maxFee())
                : ""));
    if (waits && first == Offer.ACCEPTED) {
      longPollForInclusion(sent);
    }
    int polls = 0;
    do {
      try {
        prover.chains().reconnectAndFollowUpgrade();
        boolean isHeld = isPending(sent);
        Optional<TxOutcome> outcome = isHeld ? Optional.empty() : prover.proveOutcome(sent);
        if (outcome.isEmpty() && !isHeld && polls++ % POLLS_PER_OFFER == 0) {
          send(sent);
          isHeld = true;
        }
        if (outcome.isPresent() || (isHeld && !waits)) {
          return outcome;
        }
      } catch (OperatorError failure) {
        prover.deadline().recordFailure(failure);
        // Behind another transfer that is held up, the node objects to the sequence number first.
        if (failure.hasCode(LedgerRejections.FEE_ABOVE_LIMIT)
            || failure.hasCode(LedgerRejections.WRONG_SEQUENCE)) {
          requireFeeWithinLimit(sent);
        }
      }
    } while (prover.deadline().awaitNextPoll());
    throw outcomeUnknownError(sent);
  }

  OperatorError outcomeUnknownError(Transaction sent) {
    return outcomeUnknownError(prover, sent, note.isKept());
  }

  /** Ends the wait once the proven prices exclude a transfer. A later vote can lower them again. */
  private void requireFeeWithinLimit(Transaction sent) {
    Optional<String> excess =
        prover
            .deadline()
            .tryRequest(
                () ->
                    Optional.of(prover.chains().fetchProvenHead(sent.chain(), sent.sender()))
                        .filter(
                            chain -> chain.fetchProvenAccount().nextSequence() <= sent.sequence())
                        .flatMap(chain -> Fee.estimate(chain, sent)))
            .flatMap(fee -> fee.describeIfAboveLimit(sent));
    if (excess.isPresent()) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "Transaction %s is held up, and can still be paid if the fee falls. %s At most one of the two is paid.",
              sent.id(), excess.get()));
    }
  }

  /**
   * Returns whether the node says that a transaction waits in the mempool of its running chain, and
   * can still count.
   */
  boolean isPending(Transaction sent) {
    return findPending(sent).isPresent();
  }

  private Optional<TransactionJson> findPending(Transaction sent) {
    return Optional.of(sent.chain())
        .filter(prover.chains()::isRunning)
        .flatMap(chain -> prover.chains().reader(chain).fetchStatusIfIndexed(sent.id()))
        .filter(known -> known.status() == TransactionStatus.PENDING)
        .flatMap(TransactionStatusJson::transaction)
        .filter(held -> held.afterSplit().isEmpty());
  }

  /**
   * Posts the node's own copy of a pending transaction back to it, and asks for the response to
   * wait for the block. The first offer does not wait, because the user needs the id before
   * anything can interrupt the command. The response proves nothing, and is ignored.
   */
  private void longPollForInclusion(Transaction sent) {
    long seconds = Math.min(MAX_WAIT_SECONDS, prover.deadline().remainingSeconds());
    try {
      findPending(sent)
          .ifPresent(
              held ->
                  prover
                      .chains()
                      .node()
                      .postWithLongPoll(
                          "/network/transaction/broadcast",
                          "application/octet-stream",
                          held.canonical(),
                          seconds));
    } catch (OperatorError failure) {
      // The block may just have come. Otherwise the polls meet the same problem, and report it.
    }
  }

  /** Returns the error for a transaction whose outcome was not proven in time. */
  public static OperatorError outcomeUnknownError(OutcomeProver prover, Transaction sent) {
    return outcomeUnknownError(prover, sent, false);
  }

  private static OperatorError outcomeUnknownError(
      OutcomeProver prover, Transaction sent, boolean isNoted) {
    return prover
        .deadline()
        .timeoutError("proof of transaction " + sent.id(), describeNextStep(prover, sent, isNoted));
  }

  /** No node need remember the transaction, so the advice carries all of it. */
  private static String describeNextStep(OutcomeProver prover, Transaction sent, boolean isNoted) {
    return OutcomeProver.idempotencyNonce(sent).isPresent()
        ? "Repeat the command, through any node. Its idempotency key pays at most once from "
            + new Address(sent.chain().network(), sent.sender())
            + "."
        : (isNoted
                ? "It may be paid, now or later. Repeat the command as this user on this machine, and it resumes this attempt. Elsewhere, do not pay again, but find out with: "
                : "It may be paid, now or later, so do not pay again. Find out with: ")
            + "adn tx show --wait --node URL "
            + (prover.chains().hasPinFile() ? "--pins FILE " : "")
            + sent.canonical().hex();
  }
}
