package org.alphadelta.node.runtime;

import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.Behaviors;

/** Passes the failure of a watched child actor up to the root actor, which stops the node. */
public final class ChildFailures {
  private ChildFailures() {}

  /**
   * Rethrows a failed child's exception in its parent, because the exception decides the exit code.
   * Other signals stay unhandled.
   */
  public static <T> Behavior<T> escalate(Signal signal) {
    if (!(signal instanceof ChildFailed failed)) {
      return Behaviors.unhandled();
    }
    throw failed.getCause() instanceof RuntimeException cause
        ? cause
        : new IllegalStateException(failed.getRef() + " failed", failed.getCause());
  }
}
