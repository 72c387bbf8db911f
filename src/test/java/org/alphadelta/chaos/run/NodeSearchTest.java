package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Comparators;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.chaos.search.Explorer;
import org.alphadelta.chaos.search.Failure;
import org.alphadelta.chaos.search.FeatureGuide;
import org.alphadelta.chaos.search.Features;
import org.alphadelta.chaos.search.OperationsGenerator;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.chaos.search.Shrinker;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class NodeSearchTest {
  private static final ChaosCatalog CATALOG = ChaosCatalog.builtIn();
  private static final Scenario NOISY =
      read(
          """
      network { tokens = v1, clustered = v2, pruned = j1 }
      operations = [
        { does = backup, node = v2 }, { does = rotate, node = v1 }, { does = upgrade, no = v3 }
        { does = move, node = v1 }, { does = join, node = j1 }
      ]
      faults = [
        { does = pause, node = v2, during = "1-2", for = 1s }
        { does = drop, during = 2, for = 1s }
        { does = kill, node = v2, during = 4, for = 1s }
        { does = delay, during = 5, for = 1s }
      ]
      """);
  private static final List<String> BUG = List.of("token + move", "rotated + move", "kill + move");

  /** Fires every rule but "drop", and fails at the first operation that has the bug. */
  private record Fake(BiPredicate<Scenario, Integer> bug, Verdict onBug) implements Runner {
    @Override
    public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {

      Consumer<Event> record = event -> reader.accept(new Entry(0, 0, event));
      for (int n = 1; n <= scenario.operations().size(); n++) {
        record.accept(new Event.OperationStarted(n));
        for (Rule rule : scenario.rules()) {
          if (rule.during().orElse(Span.ALL).contains(n) && !rule.does().equals("drop")) {
            record.accept(new Event.RuleFired(rule.id(), "v1", "acts", Optional.empty()));
          }
        }
        if (bug.test(scenario, n)) {
          record.accept(new Event.OperationEnded(n, Optional.of("stuck")));
          return result(onBug);
        }
        record.accept(new Event.OperationEnded(n, Optional.empty()));
      }
      record.accept(new Event.RunEnded(Event.EndCause.FINISHED));
      return result(Verdict.VALID);
    }

    @Override
    public boolean accepts(Scenario scenario) {
      return isReadable(scenario);
    }

    private static Result result(Verdict progress) {
      String idle = CATALOG.names().find("every-rule-fired").orElseThrow().name();
      return new Result(
          Comparators.max(progress, Verdict.UNKNOWN),
          "summary",
          List.of(
              new Result.PropertyResult("progress", "", progress, 1, List.of()),
              new Result.PropertyResult(idle, "", Verdict.UNKNOWN, 1, List.of())),
          List.of());
    }
  }

  @Test
  void featuresMeetOnlyOnTheirNodeWhenFiredAndInCompletedOperations() {
    Features features = new Features(NOISY);
    buggy().run(NOISY, features, () -> false);

    assertThat(features.coveredPairs())
        .contains(
            "cluster + backup",
            "token + rotate",
            "pause + rotate",
            "rotated + upgrade",
            "local + staying")
        .doesNotContain(
            "token + backup",
            "cluster + rotate",
            "drop + rotate",
            "pause + upgrade",
            "token + staying",
            "token + move",
            "rotated + rotate");
  }

  @Test
  void shrinksAScenarioToWhatItsFailureNeeds() {
    Scenario smallest =
        Failure.runAndFindViolation(NOISY, buggy(), entry -> {}, property -> true, () -> false)
            .map(failure -> Shrinker.shrink(failure, buggy(), Shrinker.ENGINE_RUNS, () -> false))
            .orElseThrow()
            .smallest()
            .scenario();

    assertThat(smallest.operations())
        .map(OperationCall::describe)
        .containsExactly("rotate v1", "move v1");
    assertThat(smallest.rules())
        .map(rule -> rule.id() + " " + rule.during().orElseThrow())
        .containsExactly("kill 2");
    assertThat(smallest.network().clustered()).isEmpty();
    assertThat(smallest.deployment().tokens()).containsExactly("v1");
  }

  @Test
  void aSearchGoesOnAfterAFailureWithAnotherScenario() {
    Explorer explorer = explorer(new Fake((scenario, n) -> n == 2, Verdict.INVALID));
    Scenario first = explorer.searchUntilFailure(() -> false, () -> true).orElseThrow().scenario();
    assertThat(explorer.searchUntilFailure(() -> false, () -> true).orElseThrow().scenario())
        .isNotEqualTo(first);
  }

  @Test
  void anInterruptedScenarioDoesNotCountAndAnUnfinishedScenarioDoesNotPass() {
    AtomicBoolean hasBegun = new AtomicBoolean();
    Explorer explorer =
        explorer(
            new Fake(
                (scenario, n) -> {
                  hasBegun.set(true);
                  return true;
                },
                Verdict.VALID));
    explorer.searchUntilFailure(hasBegun::get, () -> true);
    assertThat(explorer.runCount()).isZero();
    explorer.searchUntilFailure(() -> false, () -> explorer.startedRunCount() < 1);
    assertThat(explorer.inconclusive()).hasSize(1);
  }

  /** With two jobs, the first scenario cannot end before the third has begun. */
  @Test
  @Tag("full")
  void aSlowScenarioHoldsUpNoOtherAndChangesNoChoice() {
    List<List<Long>> seeds = new ArrayList<>();
    for (int jobs = 1; jobs <= 2; jobs++) {
      int atOnce = jobs;
      CountDownLatch begun = new CountDownLatch(jobs == 1 ? 1 : 3);
      Runner scenarios = new Fake((scenario, n) -> false, Verdict.VALID);
      Explorer explorer =
          explorer(
              new Runner() {
                @Override
                public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier stop) {
                  begun.countDown();
                  if (!seeds.getFirst().isEmpty()
                      && scenario.seed() == seeds.getFirst().getFirst()) {
                    Uninterruptibles.awaitUninterruptibly(begun);
                  }
                  return scenarios.run(scenario, reader, stop);
                }

                @Override
                public int atOnce() {
                  return atOnce;
                }
              });
      seeds.add(new CopyOnWriteArrayList<>());
      explorer.setRunListener(run -> seeds.getLast().add(run.trial().scenario().seed()));
      explorer.searchUntilFailure(() -> false, () -> explorer.startedRunCount() < 20);
    }
    assertThat(seeds.getLast()).hasSize(20).isEqualTo(seeds.getFirst());
  }

  @Test
  @Tag("full")
  void coversMorePairsThanUniformDraws() {
    Set<String> guided = new HashSet<>();
    Set<String> uniform = new HashSet<>();
    Explorer explorer =
        explorer(
            new Fake(
                (scenario, n) -> {
                  guided.addAll(Features.plannedPairs(scenario));
                  return false;
                },
                Verdict.VALID));
    explorer.searchUntilFailure(() -> false, () -> explorer.startedRunCount() < 20);
    for (int seed = 0; seed < 20; seed++) {
      uniform.addAll(
          Features.plannedPairs(OperationsGenerator.draw(CATALOG.names(), seed, seed % 3 == 2)));
    }
    assertThat(guided.size()).isGreaterThan(uniform.size() * 5 / 4);
  }

  private static Explorer explorer(Runner runner) {
    return new Explorer(
        runner, new FeatureGuide(CATALOG.names(), runner::accepts, 1, FeatureGuide.Clusters.SOME));
  }

  private static boolean isReadable(Scenario scenario) {
    try {
      return read(ScenarioWriter.write(scenario)).hasOperations();
    } catch (OperatorError refused) {
      return false;
    }
  }

  private Runner buggy() {
    return new Fake(
        (scenario, n) ->
            scenario.operations().get(n - 1).name().equals("move")
                && Features.plannedPairs(scenario).containsAll(BUG),
        Verdict.INVALID);
  }

  private static Scenario read(String text) {
    return CATALOG.read(new ScenarioSource("scenario", text), Set.of());
  }
}
