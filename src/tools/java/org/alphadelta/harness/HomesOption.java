package org.alphadelta.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --dir}: where the nodes of a run live. A mixin. */
public final class HomesOption {
  @Option(
      names = "--dir",
      description = "New directory for homes and logs (default: a temporary one, which is kept).")
  private Optional<Path> directory = Optional.empty();

  /** The directory; a temporary one begins with {@code name}. */
  public Path directory(String name) throws IOException {
    return (directory.isPresent() ? directory.get() : Files.createTempDirectory(name))
        .toAbsolutePath();
  }
}
