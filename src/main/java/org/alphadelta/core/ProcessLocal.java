package org.alphadelta.core;

import java.util.function.Supplier;

/**
 * A value of which each process has one, such as a thread pool. Only this class may hold a node's
 * state in a static field. The simulator runs many nodes in one JVM: it gives each its own value,
 * and drops that value when the node is killed.
 */
public final class ProcessLocal<T> {
  private final Supplier<T> initial;
  private final T value;

  public ProcessLocal(Supplier<T> initial) {
    this.initial = initial;
    this.value = initial.get();
  }

  public T get() {
    return value;
  }

  /** Returns the source of the value with which a process begins. */
  public Supplier<T> initial() {
    return initial;
  }
}
