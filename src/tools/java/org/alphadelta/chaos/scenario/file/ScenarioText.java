package org.alphadelta.chaos.scenario.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.core.text.Hocon;

/**
 * Parses the HOCON of a scenario. Includes and substitutions are refused, so that the file alone
 * says what a run does, and a scenario from somebody else reads nothing on this machine.
 */
final class ScenarioText {
  private static final Pattern INCLUDE = Pattern.compile("^[^#]*\\binclude\\s");
  private static final Pattern SUBSTITUTION = Pattern.compile("^[^#]*(\\$\\{|\\+=)");
  private static final Pattern LIST =
      Pattern.compile("^\\s*(faults|joiners|byzantine\\.[\\w-]+)\\s*[=:]\\s*\\[");

  private ScenarioText() {}

  /** Returns the top level of the file, or throws the error of {@code problems}. */
  static ScenarioKey parse(String text, Problems problems) {
    if (text.length() > ScenarioLimits.CHARACTERS) {
      problems.add(1, "A scenario may have at most " + ScenarioLimits.CHARACTERS + " characters.");
      throw problems.toError();
    }
    List<String> lines = text.lines().toList();
    try {
      Config config = Hocon.parse(text, "String");
      reportRepeatedLists(lines, problems);
      return new ScenarioKey("", config.root(), 1, problems);
    } catch (Hocon.Refused refused) {
      switch (refused.feature()) {
        case SUBSTITUTION ->
            problems.add(
                lineOf(SUBSTITUTION, lines),
                "A scenario cannot use ${...} or +=. Write the value out.");
        case INCLUDE ->
            problems.add(
                lineOf(INCLUDE, lines), "A scenario cannot include files. Copy their text in.");
        case DEEP_NESTING ->
            problems.add(1, "The blocks or lists of this file are nested too deeply.");
      }
    } catch (ConfigException e) {
      String message = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      problems.add(
          e.origin() == null ? 1 : e.origin().lineNumber(),
          "This is not valid HOCON: " + message.replaceFirst("^String: [\\d-]+: ", ""));
    }
    throw problems.toError();
  }

  /** In HOCON a second list silently replaces the first, which would drop rules from the test. */
  private static void reportRepeatedLists(List<String> lines, Problems problems) {
    Set<String> seen = new HashSet<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher list = LIST.matcher(lines.get(i));
      if (list.find() && !seen.add(list.group(1))) {
        problems.add(i + 1, "'" + list.group(1) + "' is given twice. Merge the two lists.");
      }
    }
  }

  private static int lineOf(Pattern pattern, List<String> lines) {
    return 1 + (int) lines.stream().takeWhile(line -> !pattern.matcher(line).find()).count();
  }
}
