package org.alphadelta.node.chain.mempool;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.p2p.PeerConnection;
import org.alphadelta.node.p2p.budget.AddressRange;
import org.alphadelta.node.runtime.CommandResult;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.ledger.pool.Share;
import org.alphadelta.protocol.ledger.pool.Source;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.Limits;
import org.alphadelta.protocol.wire.PeerClass;
import org.alphadelta.protocol.wire.PeerMessage.More;
import org.alphadelta.protocol.wire.PeerMessage.MoreRequest;

/**
 * Transactions that reached a {@link TransactionRelay} together, with the callbacks that inform
 * their sender. Thread-safe.
 */
sealed interface TransactionBatch {
  List<SignedTransaction> transactions();

  /**
   * Returns the name of the queue in which this batch waits. There is one queue per gossiping peer,
   * and one per first sender for transactions from the HTTP port. Batches in the same queue are
   * handled one at a time.
   */
  String queueName();

  Source source();

  /** Returns who pays for the signature checks. */
  CostAccount account();

  /** Returns some of the transactions as the mempool takes them. */
  Mempool.Batch forMempool(List<SignedTransaction> some);

  /** Returns the source of a peer's transactions. A new node key gives the peer no new share. */
  static Source sourceOf(PeerConnection peer) {
    boolean member = peer.peerClass() == PeerClass.MEMBER;
    boolean ownMachine = !member && (peer.isOwnSentry() || peer.isPrivatePeer());
    Optional<PublicKey> validator = ownMachine ? Optional.empty() : peer.quotaKey();
    Share share;
    if (validator.isPresent()) {
      share = new Share(Share.Kind.VALIDATOR, validator.get());
    } else if (ownMachine || peer.peerClass() != PeerClass.UNTRUSTED) {
      share = new Share(Share.Kind.CONFIGURED, peer.nodeKey());
    } else {
      share = new Share(Share.Kind.UNTRUSTED, peer.standing().range().map(AddressRange::subnet));
    }
    return new Source(peer.name(), member, share);
  }

  PeerClass senderClass();

  /** Returns whether the batch holds only transfers, from a member or a local client. */
  default boolean mayUseAllCores() {
    return (senderClass() == PeerClass.MEMBER || source().equals(Source.LOCAL))
        && transactions().stream().allMatch(SignedTransaction::isTransfer);
  }

  /** Tells a client whether the mempool accepted each transaction. */
  void sendResults(Supplier<List<Check>> results);

  /** Called by the {@link TransactionRelay} when it has finished with this batch. */
  void acknowledge();

  /**
   * Transactions that a peer gossiped, in one or more messages on one connection. A {@link
   * MoreRequest} is such a message too, without transactions, so it is answered in its order.
   */
  record Gossiped(
      String queueName,
      List<PeerConnection.Received> messages,
      List<SignedTransaction> transactions)
      implements TransactionBatch {
    /**
     * Returns this batch followed by {@code next}, or empty if they came on different connections
     * or together hold more transactions than one message may.
     */
    Optional<Gossiped> tryMerge(Gossiped next) {
      if (!connection().equals(next.connection())
          || transactions.size() + next.transactions.size() > Limits.MAX_GOSSIPED_TRANSACTIONS) {
        return Optional.empty();
      }
      return Optional.of(
          new Gossiped(
              queueName, concat(messages, next.messages), concat(transactions, next.transactions)));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
      List<T> both = new ArrayList<>(first);
      both.addAll(second);
      return both;
    }

    private PeerConnection connection() {
      return messages.getFirst().connection();
    }

    @Override
    public Mempool.Batch forMempool(List<SignedTransaction> some) {
      return new Mempool.Batch(some, source(), Optional.of(connection()));
    }

    @Override
    public Source source() {
      return sourceOf(connection());
    }

    @Override
    public CostAccount account() {
      return connection().costAccount();
    }

    @Override
    public PeerClass senderClass() {
      return connection().peerClass();
    }

    @Override
    public void sendResults(Supplier<List<Check>> results) {}

    /**
     * Disconnects the peer that gossiped a transaction that is invalid in every chain state. Honest
     * nodes verify transactions before they forward them.
     */
    void disconnectSender(Rejection reason) {
      connection().close(GoodbyeReason.MISBEHAVED, reason.sentence());
    }

    @Override
    public void acknowledge() {
      for (PeerConnection.Received received : messages) {
        if (received.message() instanceof MoreRequest(ChainKind chain, long position)) {
          connection().send(new More(chain, position));
        }
        received.acknowledge();
      }
    }
  }

  /** At least one transaction from the public HTTP port. */
  record Submitted(
      List<SignedTransaction> transactions, Source source, Consumer<List<CommandResult>> reply)
      implements TransactionBatch {

    @Override
    public String queueName() {
      return source.name() + " " + transactions.getFirst().transaction().sender().hex();
    }

    /** Keys cost nothing, so all senders of a subnet pay together. */
    @Override
    public CostAccount account() {
      return CostAccount.single(source.share());
    }

    @Override
    public Mempool.Batch forMempool(List<SignedTransaction> some) {
      return new Mempool.Batch(some, source, Optional.empty());
    }

    /**
     * Governance transactions of the operator's own programs share the CPU budget of the peers that
     * the operator configured, so that untrusted peers and clients cannot delay them.
     */
    @Override
    public PeerClass senderClass() {
      return source.equals(Source.LOCAL) ? PeerClass.PINNED : PeerClass.UNTRUSTED;
    }

    @Override
    public void sendResults(Supplier<List<Check>> results) {
      List<Check> checks = results.get();
      reply.accept(
          IntStream.range(0, checks.size())
              .mapToObj(i -> Mempool.toCommandResult(transactions.get(i), checks.get(i)))
              .toList());
    }

    @Override
    public void acknowledge() {}
  }
}
