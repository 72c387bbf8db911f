package org.alphadelta.node.chain.mempool;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.RequestDeadline;
import org.alphadelta.protocol.ledger.transaction.Draft;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Predecessor;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Signs the validator's own transactions one after the other, because each takes the sequence
 * number after the one before. The signer's answer is polled, so that the mempool never waits for
 * it.
 *
 * <p>A signature leaves this class only through {@link Pool#storeAndAdd}, which stores it in the
 * {@link Outbox} first.
 */
public final class OwnTransactions {
  /** The most transactions that wait for a remote signer. */
  static final int MAX_WAITING = 64;

  private static final Rejection NOT_OWN_KEY =
      Rejection.of(
          "not-own-key", "The sender is not one of this validator's keys. See 'adn keys list'.");

  /**
   * Asks for a draft to be signed and stored.
   *
   * @param isCommand whether an operator asks. What the node does by itself approves nothing.
   * @param predecessor the earlier attempt, if the draft is a transfer that is signed again
   * @param onEnd runs inside the signing actor, and must do nothing but send a message
   */
  public record Request(
      Draft draft,
      RequestDeadline deadline,
      boolean isCommand,
      Optional<Predecessor> predecessor,
      Consumer<Outcome> onEnd) {}

  /** The result of a request. {@code signed} is also present if the pool has refused it. */
  public record Outcome(CommandResult result, Optional<SignedTransaction> signed)
      implements LocalMessage {}

  /** The mempool's side of a submission. */
  public interface Pool {
    ChainId chain();

    /** Returns a rejection if the sender has used the nonce of an idempotent transfer. */
    Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce);

    /** Returns the transaction for a draft, by default with the next sequence number. */
    Transaction buildTransaction(Signer sender, Draft draft);

    /** Returns the chain state that a remote signer needs to understand the payload. */
    Optional<Bytes> signerContext(Payload payload);

    /** Returns the sender's last pending transaction. */
    Optional<SignedTransaction> findLastPending(PublicKey sender);

    /** Stores and adds a transaction. */
    CommandResult storeAndAdd(SignedTransaction signed);
  }

  private record Waiting(Signer signer, Request request) {}

  private record Sent(Transaction transaction, Signer.Request request) {}

  private final Pool pool;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private Optional<Sent> sent = Optional.empty();

  public OwnTransactions(Pool pool) {
    this.pool = pool;
  }

  /**
   * Queues a draft, or replies with the reason against it. Returns false if the draft is invalid.
   */
  public boolean enqueueOrRefuse(ValidatorKeys keys, Request request) {
    Draft draft = request.draft();
    Optional<Signer> signer = keys.get(draft.sender().orElse(keys.current().publicKey()));
    Optional<Rejection> refusal =
        signer.isEmpty()
            ? Optional.of(NOT_OWN_KEY)
            : checkGenesis(draft).or(() -> checkNonce(draft, signer.get(), keys));
    if (refusal.isPresent()) {
      reply(request, new CommandResult.Refused(refusal.get()));
    } else if (waiting.size() < MAX_WAITING) {
      waiting.add(
          new Waiting(
              request.isCommand()
                  ? signer.get().forCommand(request.deadline().remaining())
                  : signer.get(),
              request));
    } else {
      reply(request, CommandResult.notReady("The signer is too slow. Try again later."));
    }
    return refusal.isEmpty();
  }

  /** A request that is repeated after an upgrade must not become a second payment. */
  private Optional<Rejection> checkGenesis(Draft draft) {
    ChainId chain = pool.chain();
    return draft
        .genesis()
        .filter(genesis -> !genesis.equals(chain.genesis()))
        .map(
            genesis ->
                Rejection.of(
                    "wrong-chain", "a request for genesis " + genesis.brief(), "chain " + chain));
  }

  /**
   * The chain keeps receipts by key. All the validator's keys are checked here, so that a request
   * that is repeated after a rotation does not pay again.
   */
  private Optional<Rejection> checkNonce(Draft draft, Signer sender, ValidatorKeys keys) {
    return draft.payload() instanceof Payload.TransferPublic transfer && transfer.idempotent()
        ? keys.all().stream()
            // With a fixed number, it may be the pending transaction itself. The pool decides.
            .filter(key -> draft.sequence().isEmpty() || !key.equals(sender))
            .flatMap(key -> pool.checkNonce(key.publicKey(), transfer.nonce()).stream())
            .findFirst()
        : Optional.empty();
  }

  /** Signs what it can. Returns whether transactions still wait, and another call is needed. */
  public boolean signQueuedDrafts() {
    while (!waiting.isEmpty()) {
      if (!trySignAndSubmit(waiting.getFirst())) {
        return true;
      }
      sent = Optional.empty();
      waiting.removeFirst();
    }
    return false;
  }

  /** Signs and submits the first draft, or refuses it. Returns false while the signer is busy. */
  private boolean trySignAndSubmit(Waiting first) {
    Request request = first.request();
    if (request.deadline().hasPassed()) {
      reply(request, CommandResult.TOO_LATE);
      return true;
    }
    try {
      Optional<SignedTransaction> signed = signOrPollSigner(first.signer(), request);
      signed.ifPresent(one -> request.onEnd().accept(new Outcome(pool.storeAndAdd(one), signed)));
      return signed.isPresent();
    } catch (SignerUnavailable away) {
      reply(request, CommandResult.notReady(String.valueOf(away.getMessage())));
    } catch (SignerRefused refused) {
      reply(
          request,
          refused.isHardwareTokenAbsent()
              ? CommandResult.notReady(refused.rejection().message())
              : new CommandResult.Refused(refused.rejection()));
    }
    return true;
  }

  /** Returns empty until a remote signer has answered. */
  private Optional<SignedTransaction> signOrPollSigner(Signer signer, Request request) {
    if (sent.isEmpty()) {
      Draft draft = request.draft();
      Optional<SignedTransaction> repeated = findPendingVote(signer, draft.payload());
      if (repeated.isPresent()) {
        return repeated;
      }
      Transaction transaction = pool.buildTransaction(signer, draft);
      Optional<Bytes> context =
          request
              .predecessor()
              .map(Predecessor::canonical)
              .or(() -> pool.signerContext(draft.payload()));
      sent =
          Optional.of(new Sent(transaction, signer.request(transaction.signingBytes(), context)));
    }
    Transaction transaction = sent.get().transaction();
    return sent.get().request().poll().map(one -> new SignedTransaction(transaction, one));
  }

  /** A vote that is repeated while it is pending gets the same bytes, and no second signature. */
  private Optional<SignedTransaction> findPendingVote(Signer sender, Payload payload) {
    return payload instanceof Payload.CastVote || payload instanceof Payload.VoteOnChange
        ? pool.findLastPending(sender.publicKey())
            .filter(last -> last.transaction().payload().equals(payload))
        : Optional.empty();
  }

  private static void reply(Request request, CommandResult result) {
    request.onEnd().accept(new Outcome(result, Optional.empty()));
  }
}
