package org.alphadelta.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

/**
 * Searches the bytes of the jars to check that the mainnet build contains no upgrade or testnet
 * code. It does not run the jars.
 */
class MainnetBuildIT {
  private static final List<String> MARKS =
      List.of("node/swap", "node.swap", "cli/swap", "cli.swap", "alphadelta.swap", "adn.upgrade");

  /** One configuration serves both builds, so each knows this name. */
  private static final String SHARED_SETTING = "adn.upgrade.free-space-mib";

  @Test
  void mainnetJarHoldsNoTraceOfUpgradeCode() throws Exception {
    Path jar = Path.of(ChildMaven.property("adn.jar"));
    if (!isMainnet()) {
      ChildMaven.Outcome outcome = ChildMaven.run("-Dmainnet", "-Dmaven.test.skip=true", "package");
      assertThat(outcome.exitCode())
          .describedAs(String.join(System.lineSeparator(), outcome.lines()))
          .isZero();
      jar = Path.of(ChildMaven.property("adn.basedir"), "target", "mainnet", "adn.jar");
    }

    assertThat(contentOf(jar, "adn-build.properties")).contains("build=mainnet");
    assertThat(contentOf(jar, "org/alphadelta/app/Upgrades.class")).isNotEmpty();
    assertThat(contentOf(jar, "org/alphadelta/console/index.html")).isNotEmpty();
    assertThat(traces(jar)).isEmpty();
    assertThat(classes(jar))
        .contains("org/alphadelta/app/Main.class")
        .noneMatch(name -> name.startsWith("org/alphadelta/testnet/"));
    assertThat(differentClasses(jar, Path.of(ChildMaven.property("adn.jar"))))
        .as("every build joins, shakes hands and votes with the same code")
        .allMatch(name -> name.startsWith("org/alphadelta/app/Upgrades"));
  }

  /** Returns the classes of jar {@code one} that are missing or different in jar {@code other}. */
  private static List<String> differentClasses(Path one, Path other) throws IOException {
    List<String> different = new ArrayList<>();
    try (JarFile jar = new JarFile(one.toFile());
        JarFile second = new JarFile(other.toFile())) {
      for (String name : classes(one)) {
        JarEntry entry = second.getJarEntry(name);
        if (entry == null || !content(second, entry).equals(content(jar, jar.getJarEntry(name)))) {
          different.add(name);
        }
      }
    }
    return different;
  }

  /** Guards against a search that passes only because it can never find anything. */
  @Test
  void otherJarsHoldUpgradeCode() throws Exception {
    assumeFalse(isMainnet(), "this build has no other jar to look into");

    assertThat(traces(Path.of(ChildMaven.property("adn.jar"))))
        .anyMatch(trace -> trace.startsWith("org/alphadelta/node/swap/"))
        .anyMatch(trace -> trace.startsWith("org/alphadelta/app/Upgrades.class: "))
        .anyMatch(trace -> trace.endsWith("cli/swap"));
  }

  private static boolean isMainnet() {
    return ChildMaven.property("adn.build").equals("mainnet");
  }

  /**
   * Returns each forbidden string found in the name or content of a jar entry, as {@code entry:
   * string}.
   */
  private static List<String> traces(Path path) throws IOException {
    List<String> traces = new ArrayList<>();
    try (JarFile jar = new JarFile(path.toFile())) {
      for (Enumeration<JarEntry> all = jar.entries(); all.hasMoreElements(); ) {
        JarEntry entry = all.nextElement();
        String searched = entry.getName() + '\n' + content(jar, entry).replace(SHARED_SETTING, "");
        MARKS.stream()
            .filter(searched::contains)
            .map(mark -> entry.getName() + ": " + mark)
            .forEach(traces::add);
      }
    }
    return traces;
  }

  private static List<String> classes(Path path) throws IOException {
    try (JarFile jar = new JarFile(path.toFile())) {
      return jar.stream().map(JarEntry::getName).filter(n -> n.endsWith(".class")).toList();
    }
  }

  private static String contentOf(Path path, String name) throws IOException {
    try (JarFile jar = new JarFile(path.toFile())) {
      JarEntry entry = jar.getJarEntry(name);
      assertThat(entry).describedAs("%s in %s", name, path).isNotNull();
      return content(jar, entry);
    }
  }

  /**
   * Returns an entry's content with one character per byte, so that decoding cannot hide a match.
   */
  private static String content(JarFile jar, JarEntry entry) throws IOException {
    try (InputStream in = jar.getInputStream(entry)) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }
}
