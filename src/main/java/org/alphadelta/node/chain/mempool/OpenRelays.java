package org.alphadelta.node.chain.mempool;

import akka.actor.typed.ActorRef;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.HeadView;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.pool.TransactionFate;

/**
 * A thread-safe registry that maps each chain to its {@link TransactionRelay} actor. The public
 * HTTP port uses it to submit transactions directly, without going through the mailboxes of the
 * root actor and {@code ChainPair}. It also has the {@link Mempool} actors and the newest views,
 * for lookups.
 */
public final class OpenRelays {
  private final Map<ChainId, ActorRef<TransactionRelay.Command>> relays = new ConcurrentHashMap<>();
  private final Map<ChainId, ActorRef<Mempool.Command>> mempools = new ConcurrentHashMap<>();
  private final Map<ChainKind, Retired> retired = new ConcurrentHashMap<>();

  private final Map<ChainId, LedgerView> views = new ConcurrentHashMap<>();
  private final Map<ChainId, ChainHead> heads = new ConcurrentHashMap<>();

  private record Retired(ChainId chain, Map<Hash, TransactionFate> drops) {}

  /**
   * Returns the mempools of all Alpha or all Delta chains, including those that were left a moment
   * ago.
   */
  public List<ActorRef<Mempool.Command>> mempools(ChainKind kind) {
    return mempools.entrySet().stream()
        .filter(entry -> entry.getKey().kind() == kind)
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns the mempool of a chain, or empty if the chain is not open. */
  public Optional<ActorRef<Mempool.Command>> mempool(ChainId chain) {
    return Optional.ofNullable(mempools.get(chain));
  }

  public void registerMempool(ChainId chain, ActorRef<Mempool.Command> mempool) {
    mempools.put(chain, mempool);
  }

  /**
   * Returns the actor that accepts transactions for a chain. Returns empty if the chain is unknown,
   * is not open yet, or has been left by this validator.
   */
  public Optional<ActorRef<TransactionRelay.Command>> findRelay(ChainId chain) {
    return Optional.ofNullable(relays.get(chain));
  }

  public void registerRelay(ChainId chain, ActorRef<TransactionRelay.Command> relay) {
    relays.put(chain, relay);
  }

  public void unregisterRelay(ChainId chain) {
    relays.remove(chain);
  }

  /** Returns a chain's newest view. If this is empty, ask its {@code ChainPair}. */
  public Optional<LedgerView> view(ChainId chain) {
    return Optional.ofNullable(views.get(chain));
  }

  /** Returns a chain's newest head. No view that a client or an actor holds is newer. */
  public Optional<ChainHead> head(ChainId chain) {
    return Optional.ofNullable(heads.get(chain));
  }

  /**
   * Publishes a view after {@code telling} the node's actors of it. Meanwhile there is none,
   * because a client must be neither ahead of an actor nor behind what an actor has announced.
   */
  public void runThenPublishView(HeadView view, Runnable telling) {
    heads.put(view.chain(), view.head());
    views.remove(view.chain());
    telling.run();
    views.put(view.chain(), view);
  }

  /** Returns why a mempool that has stopped since dropped a client's transaction. */
  public Optional<TransactionFate> findDropByStoppedMempool(ChainKind kind, Hash transaction) {
    return Optional.ofNullable(retired.get(kind))
        .flatMap(last -> Optional.ofNullable(last.drops().get(transaction)));
  }

  /** Replaces a stopping mempool by its drops. Only those of the latest generation are kept. */
  void unregisterMempoolKeepingDrops(ChainId chain, List<TransactionFate> drops) {
    retired.merge(
        chain.kind(),
        new Retired(chain, Maps.uniqueIndex(drops, TransactionFate::id)),
        (before, now) -> before.chain().isLaterThan(now.chain()) ? before : now);
    mempools.remove(chain);
  }
}
