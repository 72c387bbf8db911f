package org.alphadelta.node.config;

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
   * Checks whether the launcher script can run the mainnet build. Returns empty if it can, because
   * the mainnet jar exists or can be built from sources. Otherwise returns the path of the missing
   * jar.
   */
  public Optional<Path> findMissingMainnetJar() {
    return Optional.of(script.resolveSibling("mainnet").resolve("adn.jar"))
        .filter(jar -> !Files.exists(jar) && !Files.exists(script.resolveSibling("pom.xml")));
  }
}
