package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.chain.ChainId;

/**
 * A thread-safe registry that maps each chain to its {@link TransactionRelay} actor. The public
 * HTTP port uses it to submit transactions directly, without going through the mailboxes of the
 * root actor and {@link ChainPair}.
 */
public final class OpenRelays {
  private final Map<ChainId, ActorRef<TransactionRelay.Command>> relays = new ConcurrentHashMap<>();

  /**
   * Returns the actor that accepts transactions for a chain. Returns empty if the chain is unknown,
   * is not open yet, or has been left by this validator.
   */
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
