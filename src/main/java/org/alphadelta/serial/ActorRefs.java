package org.alphadelta.serial;

import akka.actor.ActorPathExtractor;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;

/**
 * Converts actor references to text and back. A reference is valid only within the operator's
 * cluster and is never stored.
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
