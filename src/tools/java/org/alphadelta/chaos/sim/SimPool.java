package org.alphadelta.chaos.sim;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Hash;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.wire.PeerMessage;

/**
 * The mempool of one chain in a simulated node. It is a model, not the production code: it gossips
 * its clients' transactions until they are final, and then answers the clients.
 */
final class SimPool {
  private static final int MAX_TRANSACTIONS = 1_000;
  private static final int REPEAT_MILLIS = 2_000;

  /** A client's transaction, and the callback that learns the height of its block. */
  private record Request(SignedTransaction transaction, LongConsumer answer) {}

  private final World world;
  private final SimNode node;
  private final SimChain chain;
  private final Map<Hash, SignedTransaction> pending = new LinkedHashMap<>();
  private final Map<Hash, Request> requests = new LinkedHashMap<>();
  private long repeatedMillis;

  SimPool(World world, SimNode node, SimChain chain) {
    this.world = world;
    this.node = node;
    this.chain = chain;
  }

  /** Returns whether no block up to {@code head} has used the transaction's sequence number. */
  static boolean isOpen(SignedTransaction signed, ChainHead head) {
    Transaction transaction = signed.transaction();
    return transaction.sequence() >= head.state().account(transaction.sender()).nextSequence();
  }

  /**
   * Adds a transaction, unless it is for another chain or outdated. The proposer checks the rest.
   */
  void add(SignedTransaction transaction) {
    ChainHead head = chain.head();
    if (pending.size() < MAX_TRANSACTIONS
        && transaction.transaction().chain().equals(head.chain())
        && isOpen(transaction, head)) {
      pending.putIfAbsent(transaction.id(), transaction);
    }
  }

  /** Takes a client's transaction, which may be final already if the client has sent it before. */
  void submit(SignedTransaction transaction, LongConsumer answer) {
    if (isOpen(transaction, chain.head())) {
      requests.put(transaction.id(), new Request(transaction, answer));
      gossip(List.of(transaction));
      chain.gossiped(List.of(transaction));
      return;
    }
    for (long height = chain.head().height(); height > 0; height--) {
      CertifiedBlock stored = chain.ledger().store().block(height).orElseThrow();
      if (stored.block().transactions().contains(transaction)) {
        answer.accept(height);
        return;
      }
    }
  }

  private void gossip(List<SignedTransaction> transactions) {
    PairName pair = chain.name().pair();
    for (PeerMessage batch : PeerMessage.TransactionGossip.batches(transactions)) {
      List.copyOf(node.connections(pair)).forEach(end -> node.send(pair, end.peer.name(), batch));
    }
  }

  void tick() {
    if (!requests.isEmpty()
        && !chain.hasLeft()
        && world.time.now() - repeatedMillis >= REPEAT_MILLIS) {
      repeatedMillis = world.time.now();
      gossip(requests.values().stream().map(Request::transaction).toList());
    }
  }

  /** Returns the transactions for the next block, with the operators' proposals and votes first. */
  List<SignedTransaction> candidates() {
    List<SignedTransaction> candidates = new ArrayList<>(world.operators.due(chain.head()));
    candidates.addAll(pending.values());
    return candidates;
  }

  void advanced(CertifiedBlock block) {
    for (SignedTransaction transaction : block.block().transactions()) {
      Hash id = transaction.id();
      pending.remove(id);
      Optional.ofNullable(requests.remove(id))
          .ifPresent(request -> request.answer().accept(block.block().height()));
    }
    pending.values().removeIf(transaction -> !isOpen(transaction, chain.head()));
  }
}
