package org.alphadelta.chaos.search;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.engine.Engines;
import org.alphadelta.chaos.engine.Parallel;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;

/**
 * Simulates the generated scenarios of many seeds, in parallel. The result does not depend on the
 * number of cores.
 *
 * <p>Every hundredth seed runs a second time without the signature verification cache, and must
 * produce the same history.
 */
public record Campaign(ScenarioGenerator.Shape shape, Engines engines) {
  private static final int UNCACHED_EVERY = 100;

  public Campaign(ScenarioGenerator.Shape shape) {
    this(shape, Engines.REAL);
  }

  /** The runs of a campaign, in the order of their seeds. */
  public record Totals(List<SeedRun> runs) {
    public Totals {
      runs = List.copyOf(runs);
    }

    public long sum(ToLongFunction<SeedRun> count) {
      return runs.stream().mapToLong(count).sum();
    }

    public List<SeedRun> failed() {
      return runs.stream().filter(run -> !run.troubles().isEmpty()).toList();
    }

    /** Returns a hash over the histories of all runs. */
    public String traceHash() {
      Sha256.Running all = new Sha256.Running();
      runs.forEach(run -> all.add(Bytes.ofHex(run.tally().traceHash())));
      return all.finish().hex();
    }
  }

  /** Returns the scenario of a seed. */
  public Scenario scenario(long seed) {
    return new ScenarioGenerator(Behaviors.consensusAttacks().entries()).scenario(seed, shape);
  }

  public Totals run(long firstSeed, int seeds) {
    return new Totals(Parallel.map(seeds, i -> run(firstSeed + i, entry -> {})));
  }

  /** Runs one seed, and passes its history to a reader. */
  public SeedRun run(long seed, Consumer<Entry> reader) {
    Scenario scenario = scenario(seed);
    HistoryCounts tally = new HistoryCounts(scenario);
    Result result = runner(true).run(scenario, tally.andThen(reader), () -> false);
    Optional<String> uncachedHash = Optional.empty();
    if (seed % UNCACHED_EVERY == 0) {
      HistoryCounts again = new HistoryCounts(scenario);
      runner(false).run(scenario, again, () -> false);
      uncachedHash = Optional.of(again.counts().traceHash());
    }
    return new SeedRun(seed, result.violatedProperties(), tally.counts(), uncachedHash);
  }

  private Runner runner(boolean caching) {
    return new EngineRunner(Behaviors.consensusAttacks(), List::of, engines, caching);
  }
}
