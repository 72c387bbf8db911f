package org.alphadelta.cli;

import java.nio.file.Path;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.HomeLayout;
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

  /**
   * Returns the node home directory given by {@code --home}. Fails with exit code 2 if {@code adn
   * init} has not created a home there.
   */
  public HomeLayout requireHome() {
    return HomeFiles.requireHome(home);
  }
}
