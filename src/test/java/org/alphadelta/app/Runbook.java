package org.alphadelta.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One page of {@code docs/runbooks}. */
public record Runbook(Path file) {
  static final Path FOLDER = Path.of("docs", "runbooks");

  /** A line of a code block, with or without a prompt, or a quoted command that has an option. */
  private static final Pattern COMMAND =
      Pattern.compile("(?m)(?:^ {4,}|^ *\\$ )(?:sudo )?(adn [a-z].*)$|`(adn [^`]* --[^`]*)`");

  public static Runbook named(String name) {
    return new Runbook(FOLDER.resolve(name + ".md"));
  }

  static List<Runbook> all() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.sorted().map(Runbook::new).toList();
    }
  }

  public String text() {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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
