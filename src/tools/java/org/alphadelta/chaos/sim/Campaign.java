package org.alphadelta.chaos.sim;

import java.util.List;

/**
 * Runs one simulation for each of many seeds, in parallel. The result does not depend on the number
 * of cores.
 *
 * <p>Every hundredth seed runs a second time without the signature verification cache, and must
 * produce the same events.
 *
 * @param split whether each seed simulates an upgrade. The seed then determines the number of
 *     heights.
 * @param events the event log. It is only useful with one seed, because seeds run in parallel.
 */
record Campaign(Seeds seeds, int heights, Engines engines, boolean split, EventLog events) {
  private static final int UNCACHED_EVERY = 100;

  /**
   * The totals over the simulations of all seeds. {@code mostHeights} is the highest number of
   * heights decided in one simulation, and {@code bad} lists the simulations that failed.
   */
  record Result(
      int seeds,
      long heights,
      long mostHeights,
      long events,
      int violations,
      int undecided,
      int doubleSignatures,
      int withoutCache,
      int splits,
      int restored,
      int stopped,
      int takeovers,
      String traceHash,
      double seconds,
      List<Simulation.Outcome> bad) {}

  /**
   * A range of consecutive seeds. If {@code clustered} is set, each honest validator runs on
   * several machines. {@code minBlockIntervalMillis} applies to Alpha, and is 0 for no minimum.
   */
  record Seeds(long first, int count, boolean clustered, long minBlockIntervalMillis) {
    Seeds(long first, int count, boolean clustered) {
      this(first, count, clustered, 0);
    }
  }

  Campaign(long firstSeed, int seeds, int heights, Engines engines) {
    this(new Seeds(firstSeed, seeds, false), heights, engines, false, EventLog.NONE);
  }

  Result run() {
    long start = System.nanoTime();
    List<Simulation.Outcome> outcomes = Parallel.map(seeds.count(), i -> run(seeds.first() + i));
    return sum(outcomes, (System.nanoTime() - start) / 1e9);
  }

  private Simulation.Outcome run(long seed) {
    Simulation.Outcome outcome = run(seed, true, events);
    if (seed % UNCACHED_EVERY != 0) {
      return outcome;
    }
    Simulation.Outcome again = run(seed, false, EventLog.NONE);
    return again.traceHash().equals(outcome.traceHash())
        ? outcome
        : outcome.violating(
            "the trace differs without the verification cache; its hash is then "
                + again.traceHash());
  }

  private Simulation.Outcome run(long seed, boolean caching, EventLog log) {
    SimulationPlan plan =
        SimulationPlan.of(seed, split ? 1 : heights)
            .onMachines(seeds.clustered())
            .withMinBlockInterval(seeds.minBlockIntervalMillis());
    return split
        ? SplitSimulation.run(SplitPlan.of(plan), caching, engines, log)
        : Simulation.run(plan, caching, engines, log);
  }

  private Result sum(List<Simulation.Outcome> outcomes, double seconds) {
    Trace all = new Trace();
    outcomes.forEach(o -> all.add(o.traceHash()));
    return new Result(
        seeds.count(),
        outcomes.stream().mapToLong(Simulation.Outcome::heights).sum(),
        outcomes.stream().mapToLong(Simulation.Outcome::heights).max().orElse(0),
        outcomes.stream().mapToLong(Simulation.Outcome::events).sum(),
        outcomes.stream().mapToInt(o -> o.violations().size()).sum(),
        (int) outcomes.stream().filter(o -> !o.undecided().isEmpty()).count(),
        outcomes.stream().mapToInt(Simulation.Outcome::doubleSignatures).sum(),
        (int) outcomes.stream().filter(o -> o.seed() % UNCACHED_EVERY == 0).count(),
        outcomes.stream().mapToInt(Simulation.Outcome::splits).sum(),
        outcomes.stream().mapToInt(Simulation.Outcome::restored).sum(),
        outcomes.stream().mapToInt(Simulation.Outcome::stopped).sum(),
        outcomes.stream().mapToInt(Simulation.Outcome::takeovers).sum(),
        all.hex(),
        seconds,
        outcomes.stream().filter(o -> !o.good()).toList());
  }
}
