package org.alphadelta.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.Behaviors;

/** Passes the failure of a watched child up to the guardian, which ends the node. */
public final class ChildFailures {
  private ChildFailures() {}

  /**
   * Fails the parent with the child's own cause, which decides the exit code. Other signals stay
   * unhandled.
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
