package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.chain.ChainId;

/**
 * A thread-safe registry of the {@link TransactionRelay} of each chain that accepts transactions.
 * It lets the public port bypass the mailboxes of the root actor and the chain pair.
 */
public final class OpenRelays {
  private final Map<ChainId, ActorRef<TransactionRelay.Command>> relays = new ConcurrentHashMap<>();

  /** Returns the chain's relay, or empty if the chain is unknown, not open yet or closed. */
  public Optional<ActorRef<TransactionRelay.Command>> of(ChainId chain) {
    return Optional.ofNullable(relays.get(chain));
  }

  void open(ChainId chain, ActorRef<TransactionRelay.Command> relay) {
    relays.put(chain, relay);
  }

  void close(ChainId chain) {
    relays.remove(chain);
  }
}
