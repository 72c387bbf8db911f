package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A command without a home, typed where {@code adn testnet up} or {@code run} has left some. */
class NearbyHomesIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"status, local, local/v1", "config, 20270101-120000, latest/homes/v1"})
  void theErrorNamesTheHomes(String command, String run, String home) throws IOException {
    Path base = directory.resolve("adn-testnet");
    Path config = new HomeLayout(base.resolve(home)).config();
    Files.createDirectories(base.resolve(run));
    Files.createSymbolicLink(base.resolve("latest"), Path.of(run));
    Files.createDirectories(config.getParent());
    Files.createFile(config);

    Adn.Outcome refused = Adn.inShell("cd " + ShellWord.quote(directory) + " && \"$@\"", command);

    assertThat(refused.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(refused.err()).hasLineCount(1).contains(" adn-testnet/" + home + ".");
  }
}
