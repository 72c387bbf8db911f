package org.alphadelta.chain;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.RemoteSigner;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.ledger.Draft;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.runtime.CommandResult;

/**
 * Signs the validator's own transactions one after the other, because each takes the sequence
 * number after the one before. A local key signs at once. The answer of a remote signer is polled,
 * so that the mempool never waits for it.
 */
final class OwnTransactions {
  /** The most transactions that wait for a remote signer. */
  static final int MAX_WAITING = 64;

  private static final Rejection NOT_OWN_KEY =
      Rejection.of(
          "not-own-key", "The sender is not one of this validator's keys. See 'adn keys list'.");

  /** The mempool's side of a submission. */
  interface Pool {
    ChainId chain();

    /** Returns a rejection if the sender has used the nonce of an idempotent transfer. */
    Optional<Rejection> checkNonce(PublicKey sender, Bytes nonce);

    /** Returns the transaction for a draft, by default with the next sequence number. */
    Transaction complete(Signer sender, Draft draft);

    /** Returns the chain state that a remote signer needs to understand the payload. */
    Optional<Bytes> context(Payload payload);

    /** Returns the sender's last pending transaction. */
    Optional<SignedTransaction> last(PublicKey sender);

    CommandResult add(SignedTransaction signed);
  }

  private record Waiting(Signer signer, Mempool.Submit submit) {}

  private record Sent(Transaction transaction, RemoteSigner.Request request) {}

  private final Pool pool;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private Optional<Sent> sent = Optional.empty();

  OwnTransactions(Pool pool) {
    this.pool = pool;
  }

  /**
   * Queues a draft, or replies with the reason against it. Returns false if the draft is invalid.
   */
  boolean submit(ValidatorKeys keys, Mempool.Submit submit) {
    Draft draft = submit.draft();
    Optional<Signer> signer = keys.get(draft.sender().orElse(keys.current().publicKey()));
    Optional<Rejection> refusal =
        signer.isEmpty()
            ? Optional.of(NOT_OWN_KEY)
            : checkGenesis(draft).or(() -> checkNonce(draft, signer.get(), keys));
    if (refusal.isPresent()) {
      reply(submit, new CommandResult.Refused(refusal.get()));
    } else if (waiting.size() < MAX_WAITING) {
      waiting.add(new Waiting(signer.get(), submit));
    } else {
      reply(submit, CommandResult.notReady("The signer is too slow. Try again later."));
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

  /** Refuses all queued drafts. A signature that the remote signer still sends is never used. */
  void refuseAll() {
    String why = "This machine has stopped signing, and has sent nothing. Try again.";
    waiting.forEach(one -> reply(one.submit(), CommandResult.notReady(why)));
    waiting.clear();
    sent = Optional.empty();
  }

  /** Signs what it can. Returns whether transactions still wait, and another call is needed. */
  boolean proceed() {
    while (!waiting.isEmpty()) {
      Optional<CommandResult> result = attempt(waiting.getFirst());
      if (result.isEmpty()) {
        return true;
      }
      sent = Optional.empty();
      reply(waiting.removeFirst().submit(), result.get());
    }
    return false;
  }

  private Optional<CommandResult> attempt(Waiting first) {
    Payload payload = first.submit().draft().payload();
    try {
      if (!(first.signer() instanceof RemoteSigner remote)) {
        Transaction draft = pool.complete(first.signer(), first.submit().draft());
        return Optional.of(pool.add(SignedTransaction.sign(draft, first.signer())));
      }
      if (sent.isEmpty()) {
        Optional<CommandResult> repeated = pendingVote(remote, payload);
        if (repeated.isPresent()) {
          return repeated;
        }
        Transaction draft = pool.complete(remote, first.submit().draft());
        sent =
            Optional.of(
                new Sent(draft, remote.request(draft.signingBytes(), pool.context(payload))));
      }
      Transaction transaction = sent.get().transaction();
      Optional<Signature> signature = sent.get().request().poll();
      return signature.map(one -> pool.add(new SignedTransaction(transaction, one)));
    } catch (SignerUnavailable away) {
      return Optional.of(CommandResult.notReady(String.valueOf(away.getMessage())));
    } catch (SignerRefused refused) {
      return Optional.of(
          refused.awaitsToken()
              ? CommandResult.notReady(refused.rejection().message())
              : new CommandResult.Refused(refused.rejection()));
    }
  }

  /** After an approval at the signer, both the node and its operator send the vote again. */
  private Optional<CommandResult> pendingVote(Signer sender, Payload payload) {
    return payload instanceof Payload.CastVote
        ? pool.last(sender.publicKey())
            .filter(last -> last.transaction().payload().equals(payload))
            .map(last -> new CommandResult.Accepted(last.id()))
        : Optional.empty();
  }

  private static void reply(Mempool.Submit submit, CommandResult result) {
    submit.replyTo().ifPresent(to -> to.tell(result));
  }
}
