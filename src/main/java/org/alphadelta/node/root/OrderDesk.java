package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ChainEnvironment;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.Mempool;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.chain.orders.OrderBook;
import org.alphadelta.node.chain.orders.OrderKeeper;
import org.alphadelta.node.chain.orders.RunningChains;
import org.alphadelta.protocol.genesis.ChainStanding;
import org.alphadelta.protocol.ledger.pool.TransactionFate;

/** Connects the admin port with the node's {@link OrderKeeper}, which only a validator has. */
public record OrderDesk(Optional<ActorRef<OrderKeeper.Command>> keeper, OrderBook book) {
  static OrderDesk spawn(ActorContext<?> node, NodeSetup setup, RunningChains chains) {
    var environment = new ChainEnvironment(setup.environment(), setup.chains());
    OrderBook book = new OrderBook(environment);
    boolean keepsOrders = setup.environment().keys().isPresent() && !setup.follow().isArchive();
    return new OrderDesk(
        keepsOrders
            ? Optional.of(
                NodeChildren.spawnOnDiskDispatcher(
                    node, OrderKeeper.create(environment, chains, book), "orders"))
            : Optional.empty(),
        book);
  }

  /**
   * Combines a mempool's word on a transaction with the book's. A drop from a mempool does not end
   * a kept order, but only the mempool knows how long a pending attempt has left.
   */
  Optional<TransactionFate> combineFates(
      ChainKind kind, Hash id, Optional<TransactionFate> inMempool) {
    Optional<TransactionFate> kept =
        book.findFate(id)
            .filter(
                fate ->
                    !(fate instanceof TransactionFate.Pending pending)
                        || pending.transaction().transaction().chain().kind() == kind);
    boolean isPending = inMempool.filter(TransactionFate.Pending.class::isInstance).isPresent();
    return isPending && kept.filter(TransactionFate.SignedAgain.class::isInstance).isEmpty()
        ? inMempool
        : kept.or(() -> inMempool);
  }

  /** The root actor's thread-safe views of its chains. */
  record Chains(OpenPairs pairs, NodeFeed feed, OpenRelays relays, Standings standings)
      implements RunningChains {
    @Override
    public Optional<ChainId> findRunning(ChainKind kind) {
      return pairs.current().map(pair -> pair.chain(kind));
    }

    @Override
    public Optional<LedgerView> findView(ChainId chain) {
      return relays.view(chain).or(() -> feed.view(chain));
    }

    @Override
    public Optional<LedgerView> findLastRun(ChainKind kind) {
      return feed.findLastRun(kind);
    }

    @Override
    public Optional<ActorRef<Mempool.Command>> findMempool(ChainId chain) {
      return relays.mempool(chain);
    }

    @Override
    public boolean isStaying(ChainKind kind) {
      return standings.of(kind) == ChainStanding.STAYING;
    }
  }
}
