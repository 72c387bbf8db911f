package org.alphadelta.cli;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The commands that only the previous release has. A renamed command keeps working for one release.
 * Its name is replaced before the parsing, so help, completion and suggestions never see it.
 */
public final class OldNames {
  private static final Map<String, String> RENAMED =
      Map.of("proposal verify", "proposal show --verify", "config show", "config");

  /** What to do in place of each removed command. */
  private static final Map<String, String> REMOVED =
      Map.of(
          "config validate",
          "Use 'adn start --check', which also checks the keys, and starts nothing.",
          "journal event",
          "Use 'adn journal show STREAM SEQUENCE'.",
          "proposal tally",
          "Use 'adn proposal show ID --votes', or --watch to follow the count.",
          "bench failover",
          "A cluster has no takeover to measure. 'adn chaos run failover' tests the loss of each machine.",
          "proposal draft",
          "Use 'adn upgrade propose', which takes --params DIR too, and writes files with --out DIR.",
          "cluster trust-records",
          "Run it with adn 0.4.0, and then update.",
          "cluster schema",
          "A cluster needs no database any more. Form it with 'adn cluster init'.",
          "cluster seat",
          "All machines of a cluster sign, so just stop the one that you want to work on. 'adn cluster status' says whether that is safe.",
          "cluster recover",
          "Use 'adn signer recover' after the signing state was lost.");

  private OldNames() {}

  /**
   * Returns the error for a command line that begins with a removed command.
   *
   * @param root the command that parses the arguments, which is {@code adn} or a tool
   */
  public static Optional<String> findRemoval(CommandSpec root, List<String> arguments) {
    String old =
        commandName(
            Stream.concat(Stream.of(root.name().split(" ", -1)).skip(1), arguments.stream())
                .toList());
    return Optional.ofNullable(REMOVED.get(old))
        .map(advice -> "'adn " + old + "' is gone. " + advice);
  }

  /** Returns a command line with its command's current name, and tells the user if that differs. */
  public static List<String> toCurrentNameWithNote(List<String> words, Shell shell) {
    String old = commandName(words);
    String current = RENAMED.get(old);
    if (current == null) {
      return words;
    }
    shell.printNote(
        "note: 'adn "
            + old
            + "' is now 'adn "
            + current
            + "'. The next release drops the old name.");
    return Stream.concat(Stream.of(current.split(" ", -1)), words.stream().skip(2)).toList();
  }

  private static String commandName(List<String> words) {
    return String.join(" ", words.stream().limit(2).toList());
  }
}
