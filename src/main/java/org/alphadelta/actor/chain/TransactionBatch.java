package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.List;
import org.alphadelta.actor.CommandResult;
import org.alphadelta.actor.peer.Peer;
import org.alphadelta.actor.peer.PeerConnection;
import org.alphadelta.core.Rejection;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.TransactionPool.Check;
import org.alphadelta.ledger.pool.TransactionPool.Source;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.PeerClass;

/**
 * Transactions that came to a {@link TransactionRelay} together, and what their sender is told. Any
 * thread may call it.
 */
sealed interface TransactionBatch {
  List<SignedTransaction> transactions();

  /** Of each line one offer is handled at a time. */
  String line();

  Source source();

  PeerClass from();

  /** What the mempool says of them; nothing while the chain is not open. */
  void answer(List<Check> results);

  /** One of them is not signed by its sender. */
  void forged(Rejection reason);

  /** Nothing of it waits any more. */
  void done();

  /** A message of a peer. */
  record Gossiped(PeerConnection.Received message, List<SignedTransaction> transactions)
      implements TransactionBatch {
    @Override
    public String line() {
      return message.connection().name();
    }

    @Override
    public Source source() {
      return new Source(line(), from() == PeerClass.MEMBER);
    }

    @Override
    public PeerClass from() {
      return message.connection().peerClass();
    }

    @Override
    public void answer(List<Check> results) {}

    /** Honest nodes check before they pass on. */
    @Override
    public void forged(Rejection reason) {
      message.connection().peer().tell(new Peer.Close(GoodbyeReason.MISBEHAVED, reason.sentence()));
    }

    @Override
    public void done() {
      message.done();
    }
  }

  /** A request to the public port. */
  record Submitted(SignedTransaction transaction, ActorRef<CommandResult> replyTo)
      implements TransactionBatch {
    @Override
    public List<SignedTransaction> transactions() {
      return List.of(transaction);
    }

    @Override
    public String line() {
      return "port " + transaction.transaction().sender().hex();
    }

    @Override
    public Source source() {
      return Mempool.PORT;
    }

    @Override
    public PeerClass from() {
      return PeerClass.STRANGER;
    }

    @Override
    public void answer(List<Check> results) {
      replyTo.tell(
          results.isEmpty()
              ? new CommandResult.Refused(
                  "not-ready", "a chain that is not open yet", "an open chain")
              : Mempool.result(transaction, results.getFirst()));
    }

    @Override
    public void forged(Rejection reason) {
      replyTo.tell(new CommandResult.Refused(reason));
    }

    @Override
    public void done() {}
  }
}
