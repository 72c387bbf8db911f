package org.alphadelta.operator.wallet;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test its own {@link ScriptedNode}. */
abstract class WalletFixture {
  @TempDir Path directory;
  ScriptedNode node;

  @BeforeEach
  void starts() throws IOException {
    node = new ScriptedNode(directory);
  }

  @AfterEach
  void stops() {
    node.close();
  }
}
