package org.alphadelta.testnet;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The {@code --dir} option, which names the directory that holds the files of all test runs. */
final class RunsOption {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Directory that holds the files of each 'adn testnet' run (default: "
              + "${DEFAULT-VALUE}).")
  private Path base = Path.of(TestnetCommand.DIRECTORY);

  Path base() {
    return base;
  }
}
