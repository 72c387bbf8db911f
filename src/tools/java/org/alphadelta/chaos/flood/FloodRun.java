package org.alphadelta.chaos.flood;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Floods with all kinds of a plan, on as few networks as they leave sound. A kind that does not
 * hold may be measured again on a new network: other load on the machine comes and goes, a weakness
 * stays.
 */
public final class FloodRun {
  /** A short burst has so few blocks that one of them decides; a doubt is settled on more. */
  private static final int SECONDS_IN_DOUBT = 12;

  private final FloodPlan plan;
  private final int measurements;
  private final Consumer<String> talk;
  private int networks;

  /** {@code measurements}: how often a kind is measured at most, until it holds. */
  public FloodRun(FloodPlan plan, int measurements, Consumer<String> talk) {
    this.plan = plan;
    this.measurements = measurements;
    this.talk = talk;
  }

  /** A verdict on each kind, the last of its measurements. */
  public List<FloodVerdict> run() throws IOException {
    List<FloodVerdict> verdicts = new ArrayList<>();
    int failed = 0;
    for (FloodKind.Network network : FloodKind.Network.values()) {
      List<FloodKind> left =
          new ArrayList<>(plan.kinds().stream().filter(k -> k.network() == network).toList());
      while (!left.isEmpty()) {
        try (FloodTrial trial = FloodTrial.start(plan, network, ++networks, talk)) {
          while (!left.isEmpty() && trial.isSound()) {
            int seconds = failed == 0 ? plan.seconds() : Math.max(plan.seconds(), SECONDS_IN_DOUBT);
            FloodVerdict verdict = told(trial.flood(left.getFirst(), seconds));
            if (!verdict.ok() && ++failed < measurements) {
              break;
            }
            failed = 0;
            left.removeFirst();
            verdicts.add(verdict);
          }
        }
      }
    }
    return verdicts;
  }

  private FloodVerdict told(FloodVerdict verdict) {
    talk.accept(verdict.json().toString());
    verdict.problems().forEach(problem -> talk.accept(verdict.kind() + ": " + problem));
    return verdict;
  }
}
