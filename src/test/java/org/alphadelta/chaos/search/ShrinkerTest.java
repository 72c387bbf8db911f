package org.alphadelta.chaos.search;

import static org.alphadelta.chaos.search.FakeRunner.failingIf;
import static org.alphadelta.chaos.search.FakeRunner.has;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Span;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShrinkerTest {
  private static final Scenario NOISY =
      FakeRunner.read(
          """
          seed = 77
          network.governors = 7
          joiners = [j1]
          byzantine.v6 = [{ does = mute, heights = "10-30" }]
          byzantine.v7 = [{ does = equivocate-votes }]
          faults = [
            { does = drop, chance = 0.1 }
            { does = drop, kind = [prevote, precommit], to = [v1, v2], heights = "20-28" }
            { does = partition, sides = [[v1], [v2, v3]], at.height = 20, for = 5s }
            { does = kill, node = v3, at.height = 30, for = 2s }
            { does = duplicate }
          ]
          expect { evidence-against = [v7], after-calm.decides-within-rounds = 6 }
          """);

  private static Scenario shrunk(Runner runner) {
    return shrink(NOISY, runner, Integer.MAX_VALUE).orElseThrow().smallest().scenario();
  }

  private static Optional<Shrinker.Shrunk> shrink(Scenario scenario, Runner runner, int budget) {
    return Failure.runAndFindViolation(scenario, runner, entry -> {}, property -> true, () -> false)
        .map(failure -> Shrinker.shrink(failure, runner, budget, () -> false));
  }

  @Test
  void removesEverythingThatTheFailureDoesNotNeed() {
    Scenario small = shrunk(failingIf(s -> has(s, "kill") && has(s, "mute")));
    assertThat(small.rules()).extracting(Rule::id).containsExactly("v6/mute", "kill");
    assertThat(small.network().members()).hasSize(4);
    assertThat(small.joiners()).isEmpty();
    assertThat(small.transfersPerSecond()).isZero();
    assertThat(small.expect()).isEqualTo(Scenario.Expectations.NONE);
    assertThat(small.end().height()).isLessThanOrEqualTo(30);
    assertThat(small.seed()).isEqualTo(77);
  }

  @Test
  void narrowsHeightsAndLists() {
    Predicate<Rule> hits =
        rule ->
            rule.window().heights().contains(23)
                && rule.arguments().list("kind").contains("precommit")
                && rule.arguments().list("to").contains("v2");
    Scenario small =
        shrunk(failingIf(s -> s.end().height() >= 23 && s.rules().stream().anyMatch(hits)));
    assertThat(small.rules())
        .singleElement()
        .satisfies(
            rule -> {
              assertThat(rule.window().heights()).isEqualTo(new Span(23, 23));
              assertThat(rule.arguments().list("kind")).containsExactly("precommit");
              assertThat(rule.arguments().list("to")).containsExactly("v2");
            });
  }

  @Test
  void doesNotDriftToAnotherProperty() {
    Runner runner =
        new FakeRunner(s -> Optional.of(has(s, "partition") ? "agreement" : "no-crash"));
    assertThat(shrunk(runner).rules()).extracting(Rule::does).containsExactly("partition");
  }

  @Test
  void triesOtherSeedsForARuleThatWasNeededOnlyByLuck() {
    Scenario small =
        shrunk(failingIf(s -> has(s, "kill") && (has(s, "duplicate") || s.seed() == 5)));
    assertThat(small.rules()).extracting(Rule::does).containsExactly("kill");
    assertThat(small.seed()).isEqualTo(5);
  }

  @Test
  void keepsTheCommitteeLargeEnoughForItsFaultyValidators() {
    Scenario small = shrunk(failingIf(s -> s.byzantine().size() == 2));
    assertThat(small.network().members()).hasSize(7);
  }

  @Test
  void missingEvidenceIsNotExplainedByRemovingTheCulprit() {
    Scenario small = shrunk(failingIf(s -> !s.expect().evidenceAgainst().isEmpty()));
    assertThat(small.rules()).isEqualTo(NOISY.rulesOf("v7"));
    assertThat(small.end()).isEqualTo(NOISY.end());
    assertThat(small.calm()).isEqualTo(NOISY.calm());
  }

  /** Fails while there is a kill and a partition. Only the rule "duplicate" never fires. */
  private record Counting(int atOnce, Queue<Scenario> ran) implements Runner {
    Counting(int atOnce) {
      this(atOnce, new ConcurrentLinkedQueue<>());
    }

    @Override
    public Result run(Scenario scenario, Consumer<Entry> reader, BooleanSupplier cancelled) {
      ran.add(scenario);
      Result result =
          failingIf(s -> has(s, "kill") && has(s, "partition")).run(scenario, reader, cancelled);
      return new Result(
          result.verdict(),
          "",
          result.properties(),
          List.of(new Result.RuleCount("duplicate", "duplicate", 0)));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "operations = [{ does = wait }, { does = wait }]"})
  void theFirstRunDropsTheRulesThatNeverFired(String operations) {
    Scenario scenario =
        FakeRunner.read(
            """
            faults = [
              { does = duplicate }
              { does = drop, chance = 0.1, heights = 2 }
              { does = partition, sides = [[v1], [v2]], for = 1s }
              { does = kill, node = v3, at.height = 5, for = 2s }
            ]
            """
                + operations);

    assertThat(shrink(scenario, new Counting(1), 1).orElseThrow().smallest().scenario().rules())
        .extracting(Rule::does)
        .containsExactly("drop", "partition", "kill");
  }

  @Test
  void theBudgetCountsRunsAndGivesTheSameResultOnAnyNumberOfCores() {
    Counting oneCore = new Counting(1);
    Shrinker.Shrunk shrunk = shrink(NOISY, oneCore, 11).orElseThrow();

    assertThat(oneCore.ran()).hasSize(1 + 11);
    assertThat(shrunk.runs()).isEqualTo(11);
    assertThat(shrink(NOISY, new Counting(4), 11)).contains(shrunk);
  }

  @Test
  void returnsTheBestSoFarWhenTheBudgetIsSpent() {
    Shrinker.Shrunk shrunk = shrink(NOISY, failingIf(s -> true), 0).orElseThrow();
    assertThat(shrunk.smallest().scenario().rules()).isEqualTo(NOISY.rules());
    assertThat(shrunk.complete()).isFalse();
  }

  @Test
  void aScenarioThatDoesNotFailIsNotShrunk() {
    assertThat(shrink(NOISY, failingIf(s -> false), Integer.MAX_VALUE)).isEmpty();
  }
}
