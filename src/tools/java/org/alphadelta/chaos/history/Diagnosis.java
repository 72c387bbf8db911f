package org.alphadelta.chaos.history;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a run of whole nodes at the moment when it failed or was stopped. It is no part of
 * the history, and no verdict depends on it.
 *
 * @param millis the moment, on the history's clock
 * @param operation the number of the newest operation, or 0 before the first and in the calm period
 * @param command the last command of that operation
 */
public record Diagnosis(long millis, int operation, Optional<Command> command, List<Node> nodes) {
  /** A typed command. {@code ending} is a phrase such as "exit code 2". */
  public record Command(long millis, String line, String ending, List<String> output) {}

  /** A machine. {@code state} gives its heights, and says if it is down or silent. */
  public record Node(String name, String state, List<Condition> conditions) {}

  /** A condition from the last status of a node. */
  public record Condition(String severity, String code, String sentence, String nextStep) {}

  /** Leaves out the middle of an output that has more than {@code most} lines. */
  public static List<String> excerpt(List<String> lines, int most) {
    return lines.size() <= most
        ? lines
        : Stream.of(
                lines.subList(0, most / 2),
                List.of("..."),
                lines.subList(lines.size() - most / 2, lines.size()))
            .flatMap(List::stream)
            .toList();
  }
}
