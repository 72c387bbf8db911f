package org.alphadelta.chaos.scenario.file;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;

/** Collects the errors in one scenario file, so that all are reported at once. */
final class Problems {
  private static final int MAX_LISTED_NAMES = 12;
  private static final int MAX_COMPARED_CHARACTERS = 60;

  private record Problem(int line, String sentence) {}

  private final String file;
  private final List<Problem> found = new ArrayList<>();

  Problems(String file) {
    this.file = file;
  }

  void add(int line, String sentence) {
    found.add(new Problem(Math.max(1, line), sentence.replaceAll("\\p{Cntrl}", "?")));
  }

  /** Reports a name that is not known. {@code noun} says what it should have named. */
  void addUnknownName(int line, String noun, String typed, Collection<String> known) {
    String shown = typed.substring(0, Math.min(typed.length(), MAX_COMPARED_CHARACTERS));
    String nearest =
        Catalog.findSimilarName(shown, known)
            .map(name -> " Did you mean '" + name + "'?")
            .orElse("");
    String all =
        known.size() > 1 && known.size() <= MAX_LISTED_NAMES
            ? " Known here: " + String.join(", ", known) + "."
            : "";
    String own =
        List.of("behaviour", "operation", "workload").contains(noun) ? " " + Catalog.OWN_HINT : "";
    add(line, "Unknown " + noun + " '" + shown + "'." + nearest + all + own);
  }

  boolean isEmpty() {
    return found.isEmpty();
  }

  /** Returns the error that has one line for each problem, in the order of the file. */
  OperatorError toError() {
    return new OperatorError(
        ExitCode.USAGE,
        found.stream()
            .distinct()
            .sorted(Comparator.comparingInt(Problem::line))
            .map(problem -> file + ":" + problem.line() + ": " + problem.sentence())
            .toList());
  }
}
