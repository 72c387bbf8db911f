package org.alphadelta.chaos.run;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.search.ConsensusGuide;
import org.alphadelta.chaos.search.Explorer;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.ScenarioGenerator;

/**
 * What {@code adn chaos explore --on engine} does, as a part of a {@link Batch}. It counts runs and
 * not seconds, so that a slow machine tries the same scenarios.
 *
 * @param storms whether it draws long runs, as {@code --storms} does
 */
public record EngineSearch(int runs, boolean storms) {
  /** Returns the guide of such a search. */
  public static Explorer.Guide createGuide(ChaosCatalog catalog, long seed, boolean storms) {
    ScenarioGenerator generator = new ScenarioGenerator(catalog.behaviors().entries());
    return storms
        ? Explorer.Guide.ofSeeds(seed, generator::burstScenario)
        : new ConsensusGuide(generator, seed);
  }

  /**
   * Searches with the seed of a scenario. Returns the first drawn scenario that is invalid, or else
   * one that is unknown, under the given scenario's name. If all are valid, returns the given one.
   */
  Scenario findWorst(Scenario given, ChaosCatalog catalog, int threads, BooleanSupplier cancelled) {
    Runner runner = new Limited(catalog.engineRunner(), threads);
    try (Explorer explorer = new Explorer(runner, createGuide(catalog, given.seed(), storms))) {
      Optional<Failure> failure =
          explorer.searchUntilFailure(cancelled, () -> explorer.startedRunCount() < runs);
      return failure
          .map(Failure::scenario)
          .or(() -> explorer.inconclusive().stream().findFirst())
          .map(drawn -> ScenarioDraft.of(drawn, d -> d.name = given.name()))
          .orElse(given);
    }
  }

  private record Limited(Runner engines, int atOnce) implements Runner {
    @Override
    public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
      return engines.run(scenario, reader, cancelled);
    }

    @Override
    public boolean accepts(Scenario scenario) {
      return engines.accepts(scenario);
    }
  }
}
