package org.alphadelta.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;

/** Passes the failure of a watched child up to the guardian, which ends the node. */
public final class ChildFailures {
  private ChildFailures() {}

  /** Fails the parent with the child's own cause, which decides the exit code. */
  public static <T> Behavior<T> escalate(ChildFailed failed) {
    throw failed.getCause() instanceof RuntimeException cause
        ? cause
        : new IllegalStateException(failed.getRef() + " failed", failed.getCause());
  }
}
