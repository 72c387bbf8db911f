package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.alphadelta.harness.SystemCommand;

/**
 * Writes {@code commands.sh}, which lists the commands of a run in order, with a comment for each
 * step.
 */
final class Script {

  private final Path file;

  private Script(Path file) {
    this.file = file;
  }

  /**
   * Creates the file that lists a test run's commands, or appends to it if it exists. {@code
   * launcher} is the command with which the user started adn.
   */
  static Script create(Path file, String launcher) throws IOException {
    Script script = new Script(file);
    if (Files.exists(file)) {
      return script;
    }
    script.append(
        "#!/bin/sh",
        "# The commands of 'adn testnet run', in order. Ids and addresses are "
            + "specific to this run.",
        "cd " + SystemCommand.quoted(Path.of("").toAbsolutePath().toString()) + " || exit 1",
        "adn() { command " + SystemCommand.quoted(launcher) + " \"$@\"; }",
        "");
    if (!file.toFile().setExecutable(true)) {
      throw new IOException(file + " could not be made executable. Choose another --dir.");
    }
    return script;
  }

  /** Formats an adn command line as a user would type it. */
  static String line(List<String> arguments) {
    return "adn " + SystemCommand.quoted(arguments);
  }

  synchronized void command(String line) throws IOException {
    append(line);
  }

  synchronized void comment(String sentence) throws IOException {
    append("", "# " + sentence);
  }

  private void append(String... lines) throws IOException {
    Files.write(
        file,
        List.of(lines),
        StandardCharsets.UTF_8,
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
