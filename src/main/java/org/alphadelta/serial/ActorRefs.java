package org.alphadelta.serial;

import akka.actor.ActorPathExtractor;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;

/**
 * Converts actor references to text and back, for messages between the machines of a clustered
 * validator. The text is valid only among those machines and is never stored.
 */
public final class ActorRefs {
  private final ActorRefResolver resolver;

  ActorRefs(ActorSystem<?> system) {
    this.resolver = ActorRefResolver.get(system);
  }

  public String write(ActorRef<?> ref) {
    return resolver.toSerializationFormat(ref);
  }

  /**
   * Resolves a serialized reference. If the actor has stopped, messages to it become dead letters.
   *
   * @throws IllegalArgumentException if the text is not an actor path
   */
  public <T> ActorRef<T> read(String text) {
    if (ActorPathExtractor.unapply(text).isEmpty()) {
      throw new IllegalArgumentException("found '" + text + "', expected an actor path");
    }
    return resolver.resolveActorRef(text);
  }
}
