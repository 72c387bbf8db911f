package org.alphadelta.node.chain.orders;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.chain.mempool.Mempool;

/** What an {@link OrderKeeper} reads of its node. No method blocks, and any thread may call. */
public interface RunningChains {
  /** Returns the running Alpha or Delta, which need not be open yet. */
  Optional<ChainId> findRunning(ChainKind kind);

  /** Returns the newest view of a running or an earlier chain, if it is open. */
  Optional<LedgerView> findView(ChainId chain);

  /** Returns the chain of this kind that this process has run last, if it was ever open. */
  Optional<LedgerView> findLastRun(ChainKind kind);

  Optional<ActorRef<Mempool.Command>> findMempool(ChainId chain);

  /** Returns whether the running chain has split, and the operator has chosen to stay on it. */
  boolean isStaying(ChainKind kind);
}
