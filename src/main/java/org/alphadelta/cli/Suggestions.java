package org.alphadelta.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.alphadelta.node.config.NearestKey;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Guesses what an unknown command or option was meant to be. People type a suggestion without
 * reading its help, so none is better than a far-fetched one, and none is a step that cannot be
 * undone.
 */
final class Suggestions {
  private static final int MIN_PREFIX = 3;
  private static final int LETTERS_PER_SLIP = 4;

  /** Commands that cannot be undone, although they do not ask for confirmation. */
  private static final Set<String> FINAL_WITHOUT_ASKING =
      Set.of("adn tx transfer", "adn tx send", "adn token revoke", "adn signer withdraw");

  private Suggestions() {}

  /** Returns a sentence, without its full stop, for a word that is no command of the group. */
  static Optional<String> suggestCommand(CommandSpec group, String typed) {
    List<String> known = new ArrayList<>(group.subcommands().keySet());
    known.addAll(CommandList.toolSummaries(group).keySet());
    String prefix = group.qualifiedName() + " ";
    return explainSynonym(prefix + typed)
        .or(
            () ->
                findSimilarName(typed, known)
                    .filter(name -> !mayBeIrreversible(group, name))
                    .map(name -> "The nearest command is '" + prefix + name + "'"));
  }

  /** Finds a name that begins with what was typed, or else one that differs by a slip. */
  static Optional<String> findSimilarName(String typed, List<String> known) {
    List<String> longer =
        known.stream()
            .filter(name -> typed.length() >= MIN_PREFIX && name.startsWith(typed))
            .toList();
    return NearestKey.of(
        typed,
        longer.isEmpty() ? known.stream().filter(name -> isTypo(typed, name)).toList() : longer);
  }

  private static Optional<String> explainSynonym(String line) {
    return Optional.ofNullable(
        switch (line) {
          case "adn doctor" -> "'adn status' shows what is wrong with a node, and what to do";
          case "adn balance" -> "'adn account show' shows a balance";
          case "adn evidence" ->
              "'adn journal explain evidence' shows the evidence against validators";
          case "adn log", "adn logs" ->
              "A node logs to stderr; for the service, run 'journalctl -u adn'. 'adn debug log-level' sets how much it logs, and 'adn journal show' lists its events";
          case "adn stop", "adn restart" ->
              "A node stops on Ctrl-C or SIGTERM; for the service, use systemctl";
          case "adn vote", "adn propose", "adn validator propose" ->
              "Proposals are made and voted on under 'adn proposal'";
          case "adn proof", "adn certificate" ->
              "Proofs and certificates are checked under 'adn verify'";
          default -> null;
        });
  }

  private static boolean mayBeIrreversible(CommandSpec group, String name) {
    return FINAL_WITHOUT_ASKING.contains(group.qualifiedName() + " " + name)
        || (group.subcommands().get(name) instanceof CommandLine command
            && command.getCommandSpec().findOption("--yes") != null);
  }

  /** A slip is one wrong letter in four, or two letters that have changed places. */
  private static boolean isTypo(String typed, String name) {
    int distance = NearestKey.distance(typed, name);
    return distance <= Math.max(1, typed.length() / LETTERS_PER_SLIP)
        || (distance == 2
            && Arrays.equals(typed.chars().sorted().toArray(), name.chars().sorted().toArray()));
  }
}
