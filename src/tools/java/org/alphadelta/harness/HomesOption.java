package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The {@code --dir} option, which names the directory for the homes and logs of a run. */
public final class HomesOption {
  @Option(
      names = "--dir",
      description =
          "New directory for the nodes' home directories and logs (default: a temporary "
              + "directory, which is kept).")
  private Optional<Path> directory = Optional.empty();

  /** Returns the chosen directory, or a new temporary directory with the prefix {@code name}. */
  public Path directory(String name) throws IOException {
    return (directory.isPresent() ? directory.get() : Files.createTempDirectory(name))
        .toAbsolutePath();
  }
}
