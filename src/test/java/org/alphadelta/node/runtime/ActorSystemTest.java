package org.alphadelta.node.runtime;

import java.nio.file.Path;
import java.util.Optional;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The base class for tests with a home and an actor system, which it shuts down afterwards. */
public abstract class ActorSystemTest {
  @TempDir protected Path home;
  protected ActorSystemRun actors;
  private Optional<LevelBlockStore> opened = Optional.empty();

  /** Opens a block store that is closed after the actors have stopped. */
  protected final LevelBlockStore openBlockStore() {
    opened = Optional.of(LevelBlockStore.open(home.resolve("blocks")));
    return opened.orElseThrow();
  }

  @AfterEach
  final void end() {
    actors.close();
    opened.ifPresent(LevelBlockStore::close);
  }
}
