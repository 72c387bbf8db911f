package org.alphadelta.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.core.ShellWord;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Completes the commands that a message suggests with the {@code --home} or {@code --node} that the
 * user has typed, so that they can be pasted. Most messages come from a node or a subsystem, which
 * knows neither.
 *
 * <p>A message writes a command in single quotes or backticks, or after a colon at its end. Text in
 * double quotes is a stranger's, such as a memo, and stays as it is. Not every quotation escapes
 * backslashes, so all from a line's first double quote to its last counts as quoted.
 */
public record SuggestedCommands(Optional<String> home, Optional<String> node) {
  public static final SuggestedCommands UNCHANGED =
      new SuggestedCommands(Optional.empty(), Optional.empty());

  private static final Pattern SUGGESTION =
      Pattern.compile("(?s)\".*\"|(?<=['`])adn ([^'`]++)(?=['`])|(?<=: )adn ([^'`\"]++)$");

  // Building the tree of all commands would delay every command. CommandHabitsTest compares them.
  private static final Pattern ASKS_ANY_NODE =
      words(
          "status|watch|account (history|show)|block show|genesis export|proposal (list|show)"
              + "|journal (explain|export|replay|serve|show|streams|verify)"
              + "|tx (send|show)|upgrade status|validator list");
  private static final Pattern NEEDS_NODE_HOME =
      words(
          "start|config|account export|backup (create|restore|ticket)|block drop"
              + "|cluster (add|init|leave|status)|debug (dump|log-level)|genesis (found|import)"
              + "|journal (anchor|checkpoint|retire)|keys (list|new-validator)|tx transfer"
              + "|(proposal|token|upgrade|validator) [a-z][a-z-]*");
  private static final Pattern NEEDS_SIGNER =
      words("signer (?!init)[a-z][a-z-]*|cluster (compact|refound)");
  private static final Pattern NEEDS_SIGNING_STATE = words("signer (adopt|recover|status|stop)");
  private static final Pattern CREATES_HOME = words("init|signer init");

  /** The words with which a sentence sends its command to another machine, home or person. */
  private static final Pattern ELSEWHERE =
      Pattern.compile(
          "' there\\b|' at each|' on each|\\bon a node\\b|old home|of each other|Ask (?:its|for)"
              + "|(?:that|new) machine|on the one |its proposer|Give it "
              + "|\\b(?:[Ii]ts|node's|their) operators? (?:can |must )?run|who runs");

  private static final Pattern AT_THE_SIGNER =
      Pattern.compile("(?:[Ii]ts|signer's) (?:host|directory|operator)");

  /** What follows a command that is only mentioned, as in "'adn signer stop' has ended". */
  private static final Pattern MENTION =
      Pattern.compile(
          "' (?:has (?:ended|named|run|written)|accepted|recovered|prints|writes|wrote|none)");

  private static final Pattern SENTENCE_END = Pattern.compile("\\. (?=[A-Z'])");

  private static Pattern words(String alternatives) {
    return Pattern.compile("(?:" + alternatives + ")(?= |$)");
  }

  /** Reads the command line. A home from {@code ADN_HOME} applies to the next command anyway. */
  public static SuggestedCommands of(CommandLine command) {
    ParseResult parsed = command.getParseResult();
    if (parsed == null) {
      return UNCHANGED;
    }
    // Beside a required home, as in 'adn upgrade follow', --node names somebody else's node.
    OptionSpec home = command.getCommandSpec().findOption("--home");
    boolean requiresHome = home != null && home.type().equals(Path.class);
    return new SuggestedCommands(
        findTyped(parsed, "--home"), requiresHome ? Optional.empty() : findTyped(parsed, "--node"));
  }

  private static Optional<String> findTyped(ParseResult parsed, String option) {
    List<String> values =
        parsed.hasMatchedOption(option)
            ? parsed.matchedOption(option).originalStringValues()
            : List.of();
    return values.size() == 1 ? Optional.of(values.getFirst()) : Optional.empty();
  }

  /** Returns the line with its commands completed. Doing so twice changes nothing. */
  public String complete(String line) {
    if (!line.contains("adn ") || equals(UNCHANGED)) {
      return line;
    }
    return SUGGESTION
        .matcher(line)
        .replaceAll(found -> Matcher.quoteReplacement(found.group() + missingOption(line, found)));
  }

  private String missingOption(String line, MatchResult found) {
    String command = found.group(1) == null ? found.group(2) : found.group(1);
    if (command == null || command.matches(".* --(home|file|source|help)\\b.*")) {
      return "";
    }
    String sentence = sentenceAt(line, found.start());
    if (ELSEWHERE.matcher(sentence).find() || begins(line.substring(found.end()), MENTION)) {
      return "";
    }
    boolean asksAnyNode = begins(command, ASKS_ANY_NODE);
    if (asksAnyNode && command.contains(" --node")) {
      return "";
    }
    if (home.isEmpty()) {
      return asksAnyNode ? " --node " + ShellWord.quote(node.orElseThrow()) : "";
    }
    return fitsHome(command, sentence, Path.of(home.get()))
        ? " --home " + ShellWord.quote(home.get())
        : "";
  }

  /** A remote signer and its node each have a home, and neither serves the other's commands. */
  private static boolean fitsHome(String command, String sentence, Path home) {
    if (begins(command, CREATES_HOME)) {
      return Files.notExists(home);
    }
    if (begins(command, NEEDS_SIGNER)) {
      return isSigner(home)
          || isSigner(new HomeLayout(home).builtInSigner())
          || (begins(command, NEEDS_SIGNING_STATE) && !AT_THE_SIGNER.matcher(sentence).find());
    }
    return (begins(command, ASKS_ANY_NODE) || begins(command, NEEDS_NODE_HOME)) && !isSigner(home);
  }

  /** A user with only a token cannot read the home, which must not make a message fail. */
  private static boolean isSigner(Path directory) {
    return Files.exists(SignerHome.of(directory).settingsFile());
  }

  private static boolean begins(String text, Pattern start) {
    return start.matcher(text).lookingAt();
  }

  private static String sentenceAt(String line, int position) {
    int start = 0;
    for (MatchResult end : SENTENCE_END.matcher(line).results().toList()) {
      if (end.start() >= position) {
        return line.substring(start, end.start());
      }
      start = end.end();
    }
    return line.substring(start);
  }
}
