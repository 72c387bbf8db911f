package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs each kind of flood that a {@link FloodPlan} lists. Successive floods reuse the same test
 * network, unless it has failed to recover from the previous flood.
 *
 * @param remeasure whether to repeat a flood kind on a new network if it passed every safety check
 *     but the block rate was too low
 */
record FloodRun(FloodPlan plan, boolean remeasure, Consumer<String> log) {
  /**
   * The minimum duration of a repeated measurement. A flood is measured a second time if the block
   * rate was too low the first time. In a shorter measurement, one block more or less could decide
   * between pass and fail.
   */
  private static final int SECOND_MEASUREMENT_SECONDS = 12;

  /** Returns the verdict of every measurement, in the order in which they ran. */
  List<FloodVerdict> run() throws IOException {
    List<FloodVerdict> verdicts = new ArrayList<>();
    boolean second = false;
    int networks = 0;
    for (FloodKind.Network network : FloodKind.Network.values()) {
      List<FloodKind> left =
          new ArrayList<>(plan.kinds().stream().filter(k -> k.network() == network).toList());
      while (!left.isEmpty()) {
        try (FloodTrial trial = FloodTrial.start(plan, network, ++networks, log)) {
          while (!left.isEmpty() && trial.isHealthy()) {
            int seconds =
                second ? Math.max(plan.seconds(), SECOND_MEASUREMENT_SECONDS) : plan.seconds();
            FloodVerdict verdict = trial.flood(left.getFirst(), seconds);
            verdicts.add(verdict);
            report(verdict);
            second = remeasure && !second && verdict.missedOnlyThePace();
            if (second) {
              break;
            }
            left.removeFirst();
          }
        }
      }
    }
    return verdicts;
  }

  private void report(FloodVerdict verdict) {
    log.accept(verdict.text());
    Stream.concat(verdict.problems().stream(), verdict.pace().misses().stream())
        .forEach(problem -> log.accept(verdict.kind() + ": " + problem));
  }
}
