package org.alphadelta.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The script {@code adn}, which finds each build in a folder beside it, or makes it from sources.
 */
public record Launcher(Path script) {
  /** The one that has started this process; empty when something else has. */
  public static Optional<Launcher> ofProcess() {
    return Optional.of(Path.of(System.getProperty("adn.launcher", "")))
        .filter(Path::isAbsolute)
        .map(Launcher::new);
  }

  /** The jar of the mainnet build, if the script would fail for want of it. */
  public Optional<Path> lacksMainnet() {
    return Optional.of(script.resolveSibling("mainnet").resolve("adn.jar"))
        .filter(jar -> !Files.exists(jar) && !Files.exists(script.resolveSibling("pom.xml")));
  }
}
