package org.alphadelta.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command in a message can be pasted into a shell. */
class SuggestedCommandTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {"node1, %s/node1", "my node, '%s/my node'", "bob's$HOME, '%s/bob'\\''s$HOME'"})
  void aPathIsQuotedIfTheShellWouldChangeIt(String name, String typed) throws IOException {
    Path home = directory.resolve(name);
    Path config = new HomeLayout(home).config();
    Files.createDirectories(config.getParent());
    Files.writeString(config, "adn.network = testnet\n");

    new Cli()
        .type("tx show 0123456789 --home %s", home)
        .isRefused(ExitCode.UNREACHABLE, "adn start --home " + typed.formatted(directory));
  }
}
