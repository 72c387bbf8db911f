package org.alphadelta.operator.wallet;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.operator.client.ProvenChain;
import org.alphadelta.operator.client.ProvenChains;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/** Finds out whether an earlier run of a payment command has already begun or made the payment. */
record Resumption(PaymentChecks checks, PaymentOrder order, TransferPublic terms) {
  private ProvenChains chains() {
    return checks.delivery().prover().chains();
  }

  /**
   * Takes the open attempt of an equal command, and says so. Fails with exit code 4 if this node
   * cannot tell what became of it.
   *
   * @param sequence the only number that the user allows
   */
  Optional<Transaction> tryResumeAttempt(Optional<Long> sequence) throws IOException {
    Delivery delivery = checks.delivery();
    Optional<Transaction> open =
        delivery
            .note()
            .tryResume(
                attempt ->
                    sequence.stream().allMatch(number -> number == attempt.sequence())
                        && !isOfAnotherNetwork(attempt.chain())
                        && delivery.payer().mayHaveUsed(attempt.sender()));
    if (open.isEmpty()) {
      return open;
    }
    ChainId chain = open.get().chain();
    String wayOut =
        "If this is another payment, give it another --memo. If you know the result, delete "
            + delivery.note().file()
            + ".";
    if (!chains().isRunning(chain) && !chains().isSuccessorOf(chain)) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "Nothing was sent: an unfinished run of this command may have paid on %s, but the node runs %s. Use a node of that chain. %s",
              chain, chains().runningChain(chain.kind()), wayOut));
    }
    delivery
        .shell()
        .printNote(
            lenientFormat(
                "note: resuming transaction %s from an unfinished run of this command, so that it pays once. %s",
                open.get().id(), wayOut));
    return open;
  }

  /** Only a founding that is no relaunch shows that no other chain has led to the node's. */
  private boolean isOfAnotherNetwork(ChainId chain) {
    Genesis running = chains().pair().alpha();
    return !chains().isRunning(chain)
        && chain.generation() <= running.header().generation()
        && running.isFounding();
  }

  /**
   * Returns the payment that an idempotency key has made with an invisible character in it. Fails
   * with exit code 2 if the key has such a character, and has not paid. Fails with 3 if it has only
   * paid other terms in that way, such as a cancellation.
   */
  Optional<TransactionReport> findPaymentOfUncleanKey(IdempotencyKey key)
      throws InterruptedException {
    try {
      key.requireVisible();
    } catch (OperatorError refusal) {
      PaymentChecks.Look look = checks.proveChainAndReceipt(order.chain(), terms);
      return Optional.of(toReport(look.chain(), terms, look.receipt().orElseThrow(() -> refusal)));
    }
    return checks
        .readWithRetry(() -> findReceiptOfUncleanKey(key))
        .map(found -> toReport(found.chain(), terms.withNonce(found.nonce()), found.used()));
  }

  private record Found(ProvenChain chain, Bytes nonce, TxOutcome.KeyUsed used) {}

  /** A receipt of other terms counts only if the key has none of its own. */
  private Optional<Found> findReceiptOfUncleanKey(IdempotencyKey key) {
    ProvenChain chain = checks.proveRunningChain(order.chain());
    List<PublicKey> senders = checks.delivery().payer().fetchKeys();
    Function<Bytes, Optional<TxOutcome>> search =
        nonce -> new ReceiptSearch(chains(), senders, nonce, 0).findOnChain(chain);
    Optional<Found> other = Optional.empty();
    for (Bytes nonce : key.listNoncesFromUncleanFiles()) {
      if (search.apply(nonce).orElse(null) instanceof TxOutcome.KeyUsed used) {
        other = Optional.of(new Found(chain, nonce, used));
        if (used.receipt().matches(terms)) {
          return other;
        }
      }
    }
    return other.filter(any -> search.apply(key.nonce()).isEmpty());
  }

  /** Reports a receipt that the command has found before it sent anything. */
  TransactionReport toReport(ProvenChain chain, TransferPublic paid, TxOutcome receipt) {
    TransactionReport first =
        Verdicts.toReport(new Transaction(chain.id(), chain.owner(), 0, paid), receipt);
    checks
        .delivery()
        .shell()
        .printNote("note: this idempotency key has already paid. This is that payment.");
    return first;
  }
}
