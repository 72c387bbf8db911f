package org.alphadelta.chaos.search;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.protocol.consensus.engine.EditedProduct;

/** Looks for a seeded bug as {@code explore} does, and shrinks the failure. */
public enum BugHunt implements Function<long[], List<Object>> {
  /** Runs consecutive seeds of {@link #HEIGHTS} heights. */
  SIMULATE,

  EXPLORE;

  public static final int HEIGHTS = 40;

  /**
   * A failure that a hunt has found.
   *
   * @param heights the heights that were simulated until then
   * @param rules the size of the scenario, after shrinking if there was a budget for it
   */
  public record Catch(
      long heights, String violation, int rules, Duration shrinking, String scenario) {}

  /** Hunts in the edited code. Returns empty if nothing fails within {@code mostHeights}. */
  public Optional<Catch> in(EditedProduct product, long seed, long mostHeights, int shrinkRuns) {
    try {
      @SuppressWarnings("unchecked") // The same enum, loaded again. Only JDK types can pass.
      var there =
          (Function<long[], List<Object>>)
              product.loadClass(BugHunt.class.getName()).getEnumConstants()[ordinal()];
      return Optional.of(there.apply(new long[] {seed, mostHeights, shrinkRuns}))
          .filter(parts -> !parts.isEmpty())
          .map(
              p ->
                  new Catch(
                      (Long) p.get(0),
                      (String) p.get(1),
                      (Integer) p.get(2),
                      (Duration) p.get(3),
                      (String) p.get(4)));
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public List<Object> apply(long[] arguments) {
    Runner runner = ChaosCatalog.builtIn().engineRunner();
    ScenarioGenerator generator =
        new ScenarioGenerator(ChaosCatalog.builtIn().behaviors().entries());
    Optional<Failure> found = Optional.empty();
    long heights = 0;
    if (this == EXPLORE) {
      ConsensusGuide guide = new ConsensusGuide(generator, arguments[0]);
      found =
          new Explorer(runner, guide)
              .searchUntilFailure(() -> false, () -> guide.heights() < arguments[1]);
      heights = guide.heights();
    }
    for (long seed = arguments[0];
        this != EXPLORE && found.isEmpty() && heights < arguments[1];
        seed++) {
      ConsensusStates states = new ConsensusStates();
      Scenario scenario = new Campaign(ScenarioGenerator.Shape.plain(HEIGHTS)).scenario(seed);
      found = Failure.runAndFindViolation(scenario, runner, states, property -> true, () -> false);
      heights += states.countHeights();
    }
    if (found.isEmpty()) {
      return List.of();
    }
    long start = System.nanoTime();
    Failure smallest =
        Shrinker.shrink(found.get(), runner, (int) arguments[2], () -> false).smallest();
    return List.of(
        heights,
        found.get().result().summary(),
        smallest.scenario().rules().size(),
        Duration.ofNanos(System.nanoTime() - start),
        ScenarioWriter.write(smallest.scenario()));
  }
}
