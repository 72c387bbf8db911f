package org.alphadelta.chaos.search;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.chaos.check.verdict.Checker;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * A scenario that violates a property.
 *
 * @param property the name of that property. The result may list other violations too.
 * @param reachedCalm whether the calm period had begun when the run ended
 * @param operations how many operations had begun by then
 */
public record Failure(
    Scenario scenario, Result result, String property, boolean reachedCalm, int operations) {
  /** Notes how far a run has come. */
  public static final class Watch implements Consumer<Entry> {
    private boolean calm;
    private boolean finished;
    private int operations;

    @Override
    public void accept(Entry entry) {
      calm |= entry.event() instanceof Event.CalmStarted;
      finished |= entry.event().equals(new Event.RunEnded(Event.EndCause.FINISHED));
      operations += entry.event() instanceof Event.OperationStarted ? 1 : 0;
    }

    /** Judges a run of a search. A rule that never fires is no fault, because nobody chose it. */
    public Verdict verdict(Scenario scenario, Result result) {
      if (!result.violatedProperties().isEmpty()) {
        return Verdict.INVALID;
      }
      if (result.properties().stream().anyMatch(Checker::hasThrown)) {
        return Verdict.UNKNOWN;
      }
      boolean isChecked =
          result.properties().stream()
              .noneMatch(
                  one ->
                      one.verdict() == Verdict.UNKNOWN && !one.name().equals("every-rule-fired"));
      return finished && (isChecked || !scenario.hasOperations()) ? Verdict.VALID : Verdict.UNKNOWN;
    }

    /** Returns the run's violation of the first property that {@code counts}. */
    public Optional<Failure> failure(Scenario scenario, Result result, Predicate<String> counts) {
      return result.violatedProperties().stream()
          .map(Result.PropertyResult::name)
          .filter(counts)
          .findFirst()
          .map(name -> new Failure(scenario, result, name, calm, operations));
    }
  }

  /** Runs a scenario, and returns its violation of the first property that {@code counts}. */
  public static Optional<Failure> runAndFindViolation(
      Scenario scenario,
      Runner runner,
      Consumer<Entry> reader,
      Predicate<String> counts,
      BooleanSupplier cancelled) {
    Watch watch = new Watch();
    Result result = runner.run(scenario, watch.andThen(reader), cancelled);
    return watch.failure(scenario, result, counts).filter(any -> !cancelled.getAsBoolean());
  }

  Failure withScenario(Scenario other) {
    return new Failure(other, result, property, reachedCalm, operations);
  }

  /** Returns the first violation of the property. */
  public Optional<Result.Finding> finding() {
    return result.violatedProperties().stream()
        .filter(violated -> violated.name().equals(property))
        .flatMap(violated -> violated.findings().stream())
        .findFirst();
  }

  /** Returns the Alpha height of the violation, or the last height if it has none. */
  long height() {
    return finding()
        .filter(finding -> finding.chain().orElse(ChainName.ALPHA) == ChainName.ALPHA)
        .map(Result.Finding::height)
        .orElse(OptionalLong.empty())
        .orElse(scenario.end().height());
  }
}
