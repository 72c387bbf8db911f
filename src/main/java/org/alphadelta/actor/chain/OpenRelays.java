package org.alphadelta.actor.chain;

import akka.actor.typed.ActorRef;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.chain.ChainId;

/**
 * The relays of the chains that take transactions now, so that those of the public port pass
 * neither the guardian nor a mailbox of agreement. Pairs write it; any thread may read.
 */
public final class OpenRelays {
  private final Map<ChainId, ActorRef<TransactionRelay.Command>> relays = new ConcurrentHashMap<>();

  /** Empty for a chain that is unknown, not open yet, or left. */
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
