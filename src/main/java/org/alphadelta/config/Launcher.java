package org.alphadelta.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@code adn} shell script that starts the JVM. In a release, it runs the chosen build's jar
 * from a folder next to the script. In a source checkout, it compiles the build first.
 */
public record Launcher(Path script) {
  /** Returns the script that started this process, or empty if it was started another way. */
  public static Optional<Launcher> ofProcess() {
    return Optional.of(Path.of(System.getProperty("adn.launcher", "")))
        .filter(Path::isAbsolute)
        .map(Launcher::new);
  }

  /**
   * Returns the path at which the mainnet jar is expected, if the launcher script cannot run the
   * mainnet build. That is so when the jar is missing and there are no sources to build it from.
   */
  public Optional<Path> lacksMainnet() {
    return Optional.of(script.resolveSibling("mainnet").resolve("adn.jar"))
        .filter(jar -> !Files.exists(jar) && !Files.exists(script.resolveSibling("pom.xml")));
  }
}
