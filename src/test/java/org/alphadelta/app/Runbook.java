package org.alphadelta.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One page of {@code docs/runbooks}, or one section with its subsections.
 *
 * @param anchor the section's anchor, or "" for the whole page
 */
public record Runbook(Path file, String anchor) {
  static final Path FOLDER = Path.of("docs", "runbooks");

  /** A line of a code block, with or without a prompt, or a quoted command that has an option. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^ {4,}|^ *\\$ )(?:sudo )?(adn [a-z].*)$|`(adn [^`]* --[^`]*)`");

  private static final Pattern HEADING = Pattern.compile("(?m)^(#+) (.*)$");

  public Runbook(Path file) {
    this(file, "");
  }

  public static Runbook named(String name) {
    return new Runbook(FOLDER.resolve(name + ".md"));
  }

  /** Returns the page or section to which a message points, by a path and perhaps an anchor. */
  public static Runbook at(String link) {
    String[] parts = link.split("#", 2);
    return new Runbook(Path.of(parts[0]), parts.length == 2 ? parts[1] : "");
  }

  public Runbook section(String otherAnchor) {
    return new Runbook(file, otherAnchor);
  }

  static List<Runbook> all() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.sorted().map(Runbook::new).toList();
    }
  }

  public String text() {
    try {
      String page = Files.readString(file);
      return anchor.isEmpty() ? page : sectionIn(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String sectionIn(String page) {
    MatchResult heading =
        HEADING
            .matcher(page)
            .results()
            .filter(
                one ->
                    anchor.equals(
                        one.group(2)
                            .toLowerCase(Locale.ROOT)
                            .replaceAll("[^\\w -]", "")
                            .replace(' ', '-')))
            .findFirst()
            .orElseThrow(() -> new AssertionError(file + " has no section #" + anchor));
    return page.substring(heading.end())
        .split("(?m)^#{1," + heading.group(1).length() + "} ", 2)[0];
  }

  /** Returns the page's adn commands in order, without redirections, pipes and comments. */
  public List<String> commands() {
    return COMMAND
        .matcher(text().replaceAll("\\\\\n", " "))
        .results()
        .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
        .map(line -> line.replaceAll("\\s+", " ").replaceFirst(" [>|#].*", ""))
        .toList();
  }

  /** Returns the commands that follow a prompt, which the page asks its reader to type. */
  public List<String> promptedCommands() {
    return text()
        .lines()
        .filter(line -> line.startsWith("$ "))
        .map(line -> line.substring(2))
        .toList();
  }

  /** Splits a command at the spaces outside double quotes. */
  public static String[] arguments(String command) {
    return Pattern.compile("\"[^\"]*\"|[^ ]+")
        .matcher(command)
        .results()
        .skip(1)
        .map(word -> word.group().replaceAll("^\"(.*)\"$", "$1"))
        .toArray(String[]::new);
  }
}
