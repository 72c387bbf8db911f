package org.alphadelta.cli;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.alphadelta.core.Printable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Describes a mistake on the command line in one line, with a suggestion if there is one. */
final class UsageErrors {

  /** picocli's words for a value that is not in an enum. They show the constants' Java names. */
  private static final Pattern CHOICES =
      Pattern.compile("expected one of \\[([\\w, -]+)] \\(case-insensitive\\) but was (.*)");

  private UsageErrors() {}

  static String describe(ParameterException mistake) {
    CommandSpec command = mistake.getCommandLine().getCommandSpec();
    List<String> unmatched = mistake.getCommandLine().getUnmatchedArguments();
    String first = unmatched.isEmpty() ? "" : unmatched.getFirst();
    String what;
    if (first.matches("--?[A-Za-z].*")) {
      what =
          describeUnknownOption(
              command, first.replaceFirst("=.*", "")); // the value may be a secret
    } else if (!unmatched.isEmpty() && !command.subcommands().isEmpty()) {
      what = describeUnknownCommand(command, first);
    } else if (!unmatched.isEmpty() && command.findOption("--phrase-file") != null) {
      what =
          "Too many arguments. A phrase belongs in --phrase-file, because other users can see arguments";
    } else if (mistake.getMessage() instanceof String message
        && message.startsWith("Missing required subcommand")) {
      what = message + ": give one of " + String.join(", ", CommandList.visibleNames(command));
    } else {
      what = Printable.escapeLine(String.valueOf(mistake.getMessage())).replaceFirst("[.]$", "");
      what =
          CHOICES
              .matcher(what)
              .replaceFirst(found -> "$2 is not one of " + found.group(1).toLowerCase(Locale.ROOT));
    }
    return what.replaceAll("pin-value=[^&;']*", "pin-value=...")
        + " (see "
        + command.qualifiedName()
        + " --help)";
  }

  private static String describeUnknownOption(CommandSpec command, String typed) {
    List<String> known = command.options().stream().map(OptionSpec::longestName).toList();
    if (typed.equals("--node") && known.contains("--home")) {
      return "Unknown option '--node'. This command works only on the node's own machine, with --home";
    }
    return "Unknown option '"
        + typed
        + "'"
        + Suggestions.findSimilarName(typed, known)
            .map(name -> ". The nearest option is " + name)
            .orElse("");
  }

  private static String describeUnknownCommand(CommandSpec group, String typed) {
    if (CommandList.toolSummaries(group).containsKey(typed)) {
      return "The command '" + typed + "' needs adn-tools.jar, which is not in use here";
    }
    return "Unknown command '"
        + typed
        + "'"
        + Suggestions.suggestCommand(group, typed).map(advice -> ". " + advice).orElse("");
  }
}
