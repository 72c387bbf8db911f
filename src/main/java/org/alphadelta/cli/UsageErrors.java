package org.alphadelta.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.config.NearestKey;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** Describes a mistake on the command line in one line, with the nearest command or option. */
final class UsageErrors {

  /** picocli's words for a value that is not in an enum. They show the constants' Java names. */
  private static final Pattern CHOICES =
      Pattern.compile("expected one of \\[([\\w, -]+)] \\(case-insensitive\\) but was (.*)");

  private UsageErrors() {}

  static String line(ParameterException mistake) {
    CommandSpec command = mistake.getCommandLine().getCommandSpec();
    List<String> unmatched = mistake.getCommandLine().getUnmatchedArguments();
    String first = unmatched.isEmpty() ? "" : unmatched.getFirst();
    String what;
    if (first.matches("--?[A-Za-z].*")) {
      what = unknownOption(command, first.replaceFirst("=.*", "")); // the value may be a secret
    } else if (!unmatched.isEmpty() && !command.subcommands().isEmpty()) {
      what = unknownCommand(command, first);
    } else if (!unmatched.isEmpty() && command.findOption("--phrase-file") != null) {
      what =
          "Too many arguments. A phrase belongs in --phrase-file, because other users can see arguments";
    } else if (mistake.getMessage() instanceof String message
        && message.startsWith("Missing required subcommand")) {
      what = message + ": give one of " + String.join(", ", command.subcommands().keySet());
    } else {
      what =
          String.valueOf(mistake.getMessage())
              .lines()
              .findFirst()
              .orElse("usage")
              .replaceFirst("[.]$", "");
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

  private static String unknownOption(CommandSpec command, String typed) {
    List<String> known = command.options().stream().map(OptionSpec::longestName).toList();
    if (typed.equals("--node") && known.contains("--home")) {
      return "Unknown option '--node'. This command works only on the node's own machine, with --home";
    }
    return "Unknown option '"
        + typed
        + "'"
        + nearest(typed, known).map(name -> ". The nearest option is " + name).orElse("");
  }

  private static String unknownCommand(CommandSpec group, String typed) {
    List<String> known = new ArrayList<>(group.subcommands().keySet());
    Set<String> tools = CommandList.tools(group).keySet();
    if (tools.contains(typed)) {
      return "The command '" + typed + "' needs adn-tools.jar, which is not in use here";
    }
    known.addAll(tools);
    // A verb without its noun, such as 'adn vote'.
    Optional<String> below =
        group.subcommands().values().stream()
            .flatMap(noun -> Stream.ofNullable(noun.getSubcommands().get(typed)))
            .map(verb -> verb.getCommandSpec().qualifiedName())
            .findFirst();
    return "Unknown command '"
        + typed
        + "'"
        + below
            .or(() -> nearest(typed, known).map(name -> group.qualifiedName() + " " + name))
            .map(name -> ". The nearest command is '" + name + "'")
            .orElse("");
  }

  /** Prefers a name that begins with what was typed. */
  private static Optional<String> nearest(String typed, List<String> known) {
    List<String> longer = known.stream().filter(name -> name.startsWith(typed)).toList();
    return NearestKey.of(typed, longer.isEmpty() ? known : longer);
  }
}
