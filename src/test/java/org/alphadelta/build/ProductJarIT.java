package org.alphadelta.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import picocli.CommandLine;

/** Checks that the node's jar contains no tests or tools. */
@Tag("mission")
class ProductJarIT {
  private static final List<String> TEST_LIBRARIES =
      List.of("junit", "assertj", "archunit", "testkit", "opentest4j", "apiguardian");

  @Test
  void holdsNoClassOfATestOrATool() throws IOException, URISyntaxException {
    Path tests =
        Path.of(ProductJarIT.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    SortedSet<String> foreign = classesBelow(tests);
    foreign.addAll(classesBelow(Path.of(ChildMaven.property("adn.tools.classes"))));
    assertThat(foreign)
        .contains(
            "org/alphadelta/chaos/ChaosMain.class", "org/alphadelta/testnet/TestnetMain.class");
    try (JarFile jar = jar()) {
      assertThat(jar.stream().map(e -> e.getName()))
          .contains("org/alphadelta/protocol/consensus/engine/Engine.class")
          .doesNotContainAnyElementsOf(foreign)
          .noneMatch(name -> name.startsWith("chaos/") || name.contains("/chaos/"))
          .noneMatch(name -> name.startsWith("org/alphadelta/testnet/"));
    }
  }

  @Test
  void namesNoLibraryOfTests() throws IOException {
    try (JarFile jar = jar()) {
      String libraries = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      assertThat(libraries).contains("akka").doesNotContain(TEST_LIBRARIES);
    }
  }

  /**
   * Signed jars slow down startup, because the JVM leaves their classes out of the class-data
   * archive. Corretto's few classes stay signed, because some JDKs run only signed providers.
   */
  @Test
  void everyLibraryThatItNamesIsThereAndNotSigned() throws IOException {
    try (JarFile jar = jar()) {
      String libraries = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
      assertThat(libraries).contains("bcprov");
      for (String name : libraries.split(" ", -1)) {
        try (JarFile library = new JarFile(Path.of(jar.getName()).resolveSibling(name).toFile())) {
          assertThat(library.stream().map(e -> e.getName()))
              .as(name)
              .noneMatch(e -> e.endsWith(".SF") && !name.contains("Corretto"));
        }
      }
    }
  }

  /** The build rewrites these classes, and the unit tests use the published ones. */
  @Test
  void everyClassOfPicocliIsVerifiedByItsStackMaps() throws IOException, ClassNotFoundException {
    Path file =
        Path.of(ChildMaven.property("adn.jar"))
            .resolveSibling("lib/picocli-" + CommandLine.VERSION + ".jar");
    try (JarFile library = new JarFile(file.toFile());
        var loader =
            new URLClassLoader(
                new URL[] {file.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      List<JarEntry> classes =
          library.stream().filter(entry -> entry.getName().matches("picocli/.*\\.class")).toList();
      assertThat(classes).isNotEmpty();
      for (JarEntry entry : classes) {
        ClassReader reader = new ClassReader(library.getInputStream(entry));
        assertThat(reader.readUnsignedShort(6))
            .as("the major version of " + entry)
            .isGreaterThanOrEqualTo(Opcodes.V1_8);
        Class.forName(reader.getClassName().replace('/', '.'), true, loader);
      }
    }
  }

  private static JarFile jar() throws IOException {
    return new JarFile(Path.of(ChildMaven.property("adn.jar")).toFile());
  }

  private static SortedSet<String> classesBelow(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .map(f -> folder.relativize(f).toString().replace('\\', '/'))
          .filter(name -> name.endsWith(".class") && !name.endsWith("package-info.class"))
          .collect(Collectors.toCollection(TreeSet::new));
    }
  }
}
