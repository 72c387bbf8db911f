package org.alphadelta.chaos.search;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Scenario;

/**
 * A scenario that violates a property.
 *
 * @param property the name of that property. The result may list other violations too.
 * @param reachedCalm whether the calm period had begun when the run ended
 */
public record Failure(Scenario scenario, Result result, String property, boolean reachedCalm) {
  /** Runs a scenario, and returns its violation of the first property that {@code counts}. */
  public static Optional<Failure> of(
      Scenario scenario,
      Runner runner,
      Consumer<Entry> reader,
      Predicate<String> counts,
      BooleanSupplier cancelled) {
    AtomicBoolean calm = new AtomicBoolean();
    Consumer<Entry> watch =
        entry -> {
          if (entry.event() instanceof Event.CalmStarted) {
            calm.set(true);
          }
        };
    Result result = runner.run(scenario, watch.andThen(reader), cancelled);
    return result.violated().stream()
        .map(Result.PropertyResult::name)
        .filter(counts)
        .findFirst()
        .filter(name -> !cancelled.getAsBoolean())
        .map(name -> new Failure(scenario, result, name, calm.get()));
  }

  /** Returns the first violation of the property. */
  public Optional<Result.Finding> finding() {
    return result.violated().stream()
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
