package org.alphadelta.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@code adn} shell script. It runs each build from a folder next to it, or compiles the build
 * in a source checkout.
 */
public record Launcher(Path script) {
  /** Returns the script that started this process, or empty if it was started another way. */
  public static Optional<Launcher> ofProcess() {
    return Optional.of(Path.of(System.getProperty("adn.launcher", "")))
        .filter(Path::isAbsolute)
        .map(Launcher::new);
  }

  /**
   * Returns the path of the mainnet jar if that jar is missing and there are no sources to build it
   * from.
   */
  public Optional<Path> lacksMainnet() {
    return Optional.of(script.resolveSibling("mainnet").resolve("adn.jar"))
        .filter(jar -> !Files.exists(jar) && !Files.exists(script.resolveSibling("pom.xml")));
  }
}
