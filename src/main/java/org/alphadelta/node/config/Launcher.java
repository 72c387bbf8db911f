package org.alphadelta.node.config;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The {@code adn} shell script that starts the JVM. In a release, it runs the chosen build's jar
 * from a folder next to the script. In a source checkout, it compiles the build first.
 */
public record Launcher(Path script) {
  /**
   * The system property by which the script says that it has chosen the build, not the operator.
   */
  public static final String CHOSEN = "adn.build.chosen";

  /** Returns the script that started this process, if it has chosen the build. */
  public static Optional<Launcher> ofProcessIfItChose() {
    return ofProcess().filter(script -> "true".equals(System.getProperty(CHOSEN)));
  }

  /** Returns the script that started this process, or empty if it was started another way. */
  public static Optional<Launcher> ofProcess() {
    return Optional.of(Path.of(System.getProperty("adn.launcher", "")))
        .filter(Path::isAbsolute)
        .map(Launcher::new);
  }

  /** Returns the path of a build's jar, unless the jar exists or can be built from sources. */
  public Optional<Path> findMissingJar(BuildInfo.Kind build) {
    return Optional.of(script.resolveSibling(build.label()).resolve("adn.jar"))
        .filter(jar -> !Files.exists(jar) && !Files.exists(script.resolveSibling("pom.xml")));
  }
}
