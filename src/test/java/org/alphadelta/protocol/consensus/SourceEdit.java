package org.alphadelta.protocol.consensus;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces text that occurs exactly once in the source of a production class. Differences in line
 * breaks are ignored.
 */
public record SourceEdit(Class<?> in, String found, String instead) {
  private static final List<String> FOLDERS = List.of("main", "upgrade", "tools");
  private static final String SWITCH = "seeded-bugs.active";

  /** Returns an edit of a class whose name is relative to {@code org.alphadelta}. */
  public static SourceEdit edit(String in, String found, String instead) {
    try {
      ClassLoader loader = SourceEdit.class.getClassLoader();
      return new SourceEdit(Class.forName("org.alphadelta." + in, false, loader), found, instead);
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("the class " + in + " has moved; update this edit", e);
    }
  }

  /**
   * Returns this edit behind a switch, so that many bugs can share one build and one warm sandbox.
   * In {@code instead}, an at sign stands for the text that was found, and BUG for the switch.
   */
  public SourceEdit behindSwitch(String bug) {
    String isOn = "\"%s\".equals(System.getProperty(\"%s\"))".formatted(bug, SWITCH);
    return new SourceEdit(in, found, instead.replace("BUG", isOn).replace("@", found));
  }

  /** Turns this bug on and all others off, in the whole JVM. Hold the sandbox's resource lock. */
  public static void switchOn(String bug) {
    System.setProperty(SWITCH, bug);
  }

  /** Turns all bugs off. */
  public static void switchOff() {
    System.clearProperty(SWITCH);
  }

  /** Returns the unedited source of a class. */
  public static String source(Class<?> of) {
    String file = of.getName().replace('.', '/') + ".java";
    try {
      return Files.readString(
          FOLDERS.stream()
              .map(folder -> Path.of("src", folder, "java", file))
              .filter(Files::exists)
              .findFirst()
              .orElseThrow());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the source with this edit applied.
   *
   * @throws IllegalStateException if the text does not occur exactly once
   */
  public String applied(String source) {
    List<MatchResult> places = pattern().matcher(source).results().toList();
    if (places.size() != 1) {
      throw new IllegalStateException(
          "'"
              + found
              + "' in the source of "
              + in.getSimpleName()
              + ": found "
              + places.size()
              + " times, expected once; the source has changed, so this edit must change too");
    }
    return pattern().matcher(source).replaceFirst(Matcher.quoteReplacement(instead));
  }

  private Pattern pattern() {
    return Pattern.compile(
        Stream.of(found.split(" ")).map(Pattern::quote).collect(Collectors.joining("\\s+")));
  }
}
