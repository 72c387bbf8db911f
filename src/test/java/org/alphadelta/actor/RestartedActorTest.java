package org.alphadelta.actor;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class for tests that restart a journaled actor on the same home. */
public abstract class RestartedActorTest {
  @TempDir protected Path home;
  protected Life life;

  /** Starts an actor system with the actor under test. */
  protected abstract void live();

  protected final void restart() {
    life.close();
    live();
  }

  @AfterEach
  final void end() {
    life.close();
  }
}
