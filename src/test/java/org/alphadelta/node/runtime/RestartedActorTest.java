package org.alphadelta.node.runtime;

/** The base class for tests that restart a journaled actor on the same home. */
public abstract class RestartedActorTest extends ActorSystemTest {

  /** Starts an actor system with the actor under test. */
  protected abstract void live();

  protected final void restart() {
    actors.close();
    live();
  }
}
