package org.alphadelta.serial;

import akka.actor.typed.ActorRef;
import java.util.Map;
import org.alphadelta.wire.Samples;

/** Seeded messages between the machines of one validator. */
final class MessageSamples {
  private MessageSamples() {}

  /** {@code replyTo} is the actor of every reference. */
  static Samples of(long seed, ActorRef<?> replyTo) {
    return new Samples(seed, Map.of(ActorRef.class, s -> replyTo));
  }
}
