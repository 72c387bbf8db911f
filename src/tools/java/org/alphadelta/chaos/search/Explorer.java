package org.alphadelta.chaos.search;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.sim.Parallel;

/**
 * Searches for a scenario that violates a property.
 *
 * <p>Some runs are new random scenarios. The others vary an earlier scenario that reached one of
 * the {@link ConsensusStates}, and the states that few runs have reached are chosen most often. A
 * rare bug usually needs several unlikely steps, and this lets the search keep the first ones.
 *
 * <p>Runs use all cores. Their order depends only on the seed.
 */
public final class Explorer {
  /**
   * The runs that are planned together. It is fixed, so that the number of cores does not matter.
   */
  private static final int BATCH = 16;

  /** One in this many runs is a new scenario rather than a variation. */
  private static final int FRESH_EVERY = 2;

  /** At first, one in this many runs tries a single behaviour on a healthy network. */
  private static final int SOLO_EVERY = 3;

  /** How often each behaviour is tried alone on each network. */
  private static final int SOLO_TURNS = 2;

  /**
   * The work done so far.
   *
   * @param heights the heights at which an honest validator has signed, in all runs together
   * @param states the different abstract states of consensus that were reached
   */
  public record Progress(long runs, long heights, int states) {}

  private record Run(Scenario scenario, ConsensusStates states, Optional<Failure> failure) {}

  /** The smallest scenario that has reached a state, and how much attention the state has had. */
  private record Discovery(Scenario scenario, ConsensusStates.Place place, long visits) {
    Discovery and(Discovery later) {
      Discovery kept = later.scenario.rules().size() <= scenario.rules().size() ? later : this;
      return new Discovery(kept.scenario, kept.place, visits + later.visits);
    }

    double weight() {
      return 1.0 / ((double) visits * visits);
    }
  }

  private final Runner runner;
  private final ScenarioGenerator generator;
  private final Optional<Scenario> given;
  private final Dice dice;
  private final Variations variations;
  private final Map<String, Discovery> discoveries = new LinkedHashMap<>();
  private final Deque<Scenario> solos = new ArrayDeque<>();
  private long runs;
  private long heights;

  /**
   * Prepares a search.
   *
   * @param given a scenario to run first, whose network all runs then keep. Without it, runs are a
   *     few heights long and have four to seven validators.
   */
  public Explorer(Runner runner, ScenarioGenerator generator, Optional<Scenario> given, long seed) {
    this.runner = runner;
    this.generator = generator;
    this.given = given;
    this.dice = new Dice(seed);
    this.variations = new Variations(generator, dice);
    for (int turn = 0; turn < SOLO_TURNS; turn++) {
      solos.addAll(generator.solos(given, dice));
    }
  }

  public Progress progress() {
    return new Progress(runs, heights, discoveries.size());
  }

  /**
   * Runs scenarios until one fails, and returns that one.
   *
   * @param cancelled ends the search, even in the middle of a run. Several threads ask it.
   * @param goOn is asked before each batch of runs
   */
  public Optional<Failure> explore(BooleanSupplier cancelled, Predicate<Progress> goOn) {
    while (!cancelled.getAsBoolean() && goOn.test(progress())) {
      List<Scenario> batch =
          runs == 0 && given.isPresent()
              ? List.of(given.get())
              : Stream.generate(this::next).limit(BATCH).toList();
      for (Optional<Run> run : Parallel.map(batch.size(), i -> run(batch.get(i), cancelled))) {
        run.ifPresent(this::learn);
        if (run.flatMap(Run::failure).isPresent()) {
          return run.flatMap(Run::failure);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<Run> run(Scenario scenario, BooleanSupplier cancelled) {
    if (cancelled.getAsBoolean() || !runner.accepts(scenario)) {
      return Optional.empty();
    }
    ConsensusStates states = new ConsensusStates();
    Optional<Failure> failure = Failure.of(scenario, runner, states, property -> true, cancelled);
    return failure.isEmpty() && cancelled.getAsBoolean()
        ? Optional.empty()
        : Optional.of(new Run(scenario, states, failure));
  }

  private void learn(Run run) {
    runs++;
    heights += run.states().heights();
    Scenario parent = Storms.calmed(run.scenario());
    run.states()
        .reached()
        .forEach(
            (state, place) ->
                discoveries.merge(state, new Discovery(parent, place, 1), Discovery::and));
  }

  private Scenario next() {
    if (!solos.isEmpty() && dice.oneIn(SOLO_EVERY)) {
      return solos.remove();
    }
    if (discoveries.isEmpty() || dice.oneIn(FRESH_EVERY)) {
      return fresh();
    }
    Discovery parent = pickRare();
    Scenario varied = variations.vary(parent.scenario(), parent.place());
    return varied.equals(parent.scenario()) ? varied.withSeed(dice.seed()) : varied;
  }

  private Scenario fresh() {
    return given
        .map(frame -> generator.attacked(frame.withSeed(dice.seed()), dice))
        .orElseGet(() -> generator.brief(dice));
  }

  private Discovery pickRare() {
    double left =
        dice.fraction() * discoveries.values().stream().mapToDouble(Discovery::weight).sum();
    for (Map.Entry<String, Discovery> entry : discoveries.entrySet()) {
      Discovery found = entry.getValue();
      left -= found.weight();
      if (left <= 0) {
        entry.setValue(new Discovery(found.scenario(), found.place(), found.visits() + 1));
        return found;
      }
    }
    return discoveries.values().iterator().next(); // Only rounding leads here.
  }
}
