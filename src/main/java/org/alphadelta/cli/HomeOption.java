package org.alphadelta.cli;

import java.nio.file.Path;
import org.alphadelta.config.Home;
import picocli.CommandLine.Option;

/** A picocli mixin for the required {@code --home} option. */
public final class HomeOption {
  @Option(
      names = "--home",
      required = true,
      paramLabel = "DIR",
      description = "Home directory of the node.")
  private Path home = Path.of("");

  public Path path() {
    return home;
  }

  /** Returns the home. Fails with exit code 2 if the directory is not a home. */
  public Home existing() {
    return HomeFiles.existing(home);
  }
}
