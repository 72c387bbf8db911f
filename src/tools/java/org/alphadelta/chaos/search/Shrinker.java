package org.alphadelta.chaos.search;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.engine.Parallel;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;

/**
 * Makes a failing scenario as small as it can while the same property still fails.
 *
 * <p>It first tries the {@link Reductions} with the scenario's own seed. Removing a rule also
 * changes the timing of a run, so a rule can seem necessary by luck. The shrinker therefore tries
 * each removal with other seeds too. It narrows ranges last, because wide ranges give those seeds
 * more chances.
 *
 * <p>Candidates run on all cores, and the first in their order wins. The result therefore depends
 * only on the scenario and the budget, which counts the runs that a single core would make.
 *
 * <p>A scenario with operations takes seconds or minutes, so its candidates run one at a time, with
 * one seed.
 */
public final class Shrinker {
  /** The budget of runs in the engine simulator, unless the user gives another. */
  public static final int ENGINE_RUNS = 2_000;

  /** The same for whole nodes. */
  public static final int NODE_RUNS = 40;

  /** A scenario with so few rules is easy to read, and is not worth a long search. */
  private static final int FEW_RULES = 5;

  private static final int FEW_SEEDS = 8;
  private static final int MAX_SEEDS = 2_048;

  private static final List<Reduction> REMOVALS =
      List.of(
          Reductions::withoutIdleRules,
          Reductions::withoutPastRules,
          Reductions::fewerExpectations,
          Reductions::endingAtFailure,
          Reductions::candidatesWithoutOptionalPart,
          Reductions::withoutRuleGroups,
          Reductions::withoutOneRule,
          Reductions::candidatesWithLoweredHeights,
          Reductions::withoutValidator);

  private interface Reduction extends Function<Failure, List<Scenario>> {}

  /**
   * The end of a search.
   *
   * @param runs how many scenarios were run
   * @param complete false if the budget ran out or the search was cancelled, so that a smaller
   *     scenario may have been missed
   */
  public record Shrunk(Failure smallest, int runs, boolean complete) {}

  private final Runner runner;
  private final BooleanSupplier cancelled;
  private final boolean tolerated;
  private final Set<Scenario> tried = new HashSet<>();
  private final int budget;
  private Failure best;
  private int runs;
  private boolean isCutShort;

  private Shrinker(Failure failure, Runner runner, int budget, BooleanSupplier cancelled) {
    this.budget = budget;
    this.best = failure;
    this.runner = runner;
    this.cancelled = cancelled;
    this.tolerated = Tolerance.isTolerable(failure.scenario());
    tried.add(failure.scenario());
  }

  /** Shrinks a known failure in at most {@code budget} runs. */
  public static Shrunk shrink(
      Failure failure, Runner runner, int budget, BooleanSupplier cancelled) {
    return new Shrinker(failure, runner, budget, cancelled).shrink();
  }

  /** Returns a condition that holds once this much real time has passed. */
  public static BooleanSupplier deadlineAfter(Duration limit) {
    long start = System.nanoTime();
    return () -> Duration.ofNanos(System.nanoTime() - start).compareTo(limit) >= 0;
  }

  /** Like {@link #deadlineAfter(Duration)}, but also holds once the work is cancelled. */
  public static BooleanSupplier deadlineAfter(Duration limit, BooleanSupplier cancelled) {
    BooleanSupplier timeUp = deadlineAfter(limit);
    return () -> cancelled.getAsBoolean() || timeUp.getAsBoolean();
  }

  private Shrunk shrink() {
    if (best.scenario().hasOperations()) {
      shrinkWithOperations();
    } else {
      shrinkWithoutOperations();
    }
    String about = "A small scenario that violates " + best.property() + ".";
    Scenario smallest = ScenarioDraft.of(best.scenario(), d -> d.about = about);
    return new Shrunk(best.withScenario(smallest), runs, !isCutShort && !cancelled.getAsBoolean());
  }

  private void shrinkWithOperations() {

    reduceToFixpoint(
        List.of(
            Reductions::withoutIdleRules,
            failure -> List.of(OperationReductions.withoutUnstartedOperations(failure)),
            Reductions::withoutRules,
            Reductions::withoutRuleGroups,
            OperationReductions::candidatesWithoutOneOperation,
            Reductions::withoutOneRule,
            Reductions::candidatesWithoutOptionalPart,
            OperationReductions::candidatesWithoutOneArgument,
            Reductions::withoutValidator));
  }

  private void shrinkWithoutOperations() {
    do {
      reduceToFixpoint(REMOVALS);
    } while (tryRemovalsWithOtherSeeds());
    while (tryWithOtherSeeds(Reductions::endingEarlier, FEW_SEEDS)) {
      reduceToFixpoint(REMOVALS);
    }
    tryWithOtherSeeds(Reductions::withDefaultRuleIds, FEW_SEEDS);
    reduceToFixpoint(
        Stream.<Reduction>concat(REMOVALS.stream(), Stream.of(Reductions::narrowedCandidates))
            .toList());
  }

  /** Applies reductions with the current seed until none of them keeps the failure. */
  private void reduceToFixpoint(List<Reduction> reductions) {
    Failure before;
    do {
      before = best;
      reductions.forEach(this::applyReduction);
    } while (!best.equals(before));
  }

  /** Goes through the candidates of a reduction once, and continues after each success. */
  private void applyReduction(Reduction reduction) {
    int next = 0;
    while (true) {
      List<Scenario> candidates = reduction.apply(best);
      if (!adoptFirstFailing(candidates.stream().skip(next))) {
        return;
      }
      next = candidates.indexOf(best.scenario());
    }
  }

  private boolean tryRemovalsWithOtherSeeds() {
    int most = best.scenario().rules().size() <= FEW_RULES ? FEW_SEEDS : MAX_SEEDS;
    for (int seeds = FEW_SEEDS; seeds <= most && !isCutShort; seeds *= 2) {
      if (tryWithOtherSeeds(Reductions::candidatesWithLoweredHeights, seeds / 2)
          || tryWithOtherSeeds(Reductions::withoutOneRule, seeds)
          || tryWithOtherSeeds(Reductions::withoutValidator, seeds / 4)) {
        return true;
      }
    }
    return false;
  }

  private boolean tryWithOtherSeeds(Reduction reduction, int seeds) {
    List<Scenario> candidates =
        reduction.apply(best).stream().filter(this::isEligibleCandidate).toList();
    LongStream all =
        LongStream.concat(LongStream.of(best.scenario().seed()), LongStream.rangeClosed(1, seeds));
    return adoptFirstFailing(
        all.boxed().flatMap(seed -> candidates.stream().map(c -> c.withSeed(seed))));
  }

  private boolean isEligibleCandidate(Scenario candidate) {
    return !candidate.equals(best.scenario())
        && (!tolerated || Tolerance.isTolerable(candidate))
        && runner.accepts(candidate);
  }

  private boolean adoptFirstFailing(Stream<Scenario> candidates) {
    Iterator<Scenario> untried =
        Iterators.filter(
            candidates.distinct().iterator(), c -> !tried.contains(c) && isEligibleCandidate(c));
    while (!isCutShort && untried.hasNext()) {
      if (runs == budget || cancelled.getAsBoolean()) {
        isCutShort = true;
        return false;
      }
      List<Scenario> batch =
          ImmutableList.copyOf(Iterators.limit(untried, Math.min(runner.atOnce(), budget - runs)));
      List<Optional<Failure>> failures =
          Parallel.map(batch.size(), i -> runCandidate(batch.get(i)));
      for (int i = 0; i < batch.size(); i++) {
        tried.add(batch.get(i));
        runs++;
        if (failures.get(i).isPresent()) {
          best = failures.get(i).get();
          return true;
        }
      }
    }
    return false;
  }

  private Optional<Failure> runCandidate(Scenario candidate) {
    return Failure.runAndFindViolation(
        candidate, runner, entry -> {}, best.property()::equals, cancelled);
  }
}
