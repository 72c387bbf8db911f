package org.alphadelta.harness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;

/** Reads {@code conf/jvm.options}, whose first lines describe its form. */
public final class JvmOptionsFile {
  private static final String NAME = "jvm.options";

  private static final List<String> CONDITIONS = List.of("always", "default-gc", "elastic");

  private JvmOptionsFile() {}

  /** Returns the options for these kinds of process. */
  public static List<String> options(String... kinds) {
    return readLines().stream()
        .map(line -> List.of(line.split(" +")))
        .filter(words -> words.size() > 2 && !words.getFirst().startsWith("#"))
        .filter(
            words -> !Collections.disjoint(List.of(words.getFirst().split(",")), List.of(kinds)))
        .filter(words -> CONDITIONS.contains(words.get(1)))
        .flatMap(words -> words.stream().skip(2))
        .toList();
  }

  /** A test in another project has no launcher, and gets the copy in the jar. */
  private static List<String> readLines() {
    Path launcher = Path.of(System.getProperty("adn.launcher", "adn"));
    try {
      return Files.isRegularFile(launcher)
          ? Files.readAllLines(launcher.resolveSibling("conf").resolve(NAME))
          : Resources.readLines(Resources.getResource(NAME), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
