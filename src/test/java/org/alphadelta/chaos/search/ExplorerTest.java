package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.junit.jupiter.api.Test;

class ExplorerTest {
  private static final ScenarioGenerator GENERATOR = new ScenarioGenerator(FakeRunner.behaviours());

  private static Optional<Failure> explore(Runner runner, Optional<Scenario> given) {
    Explorer explorer = new Explorer(runner, new ConsensusGuide(GENERATOR, given, 1));
    return explorer.explore(() -> false, () -> explorer.runs() < 60);
  }

  @Test
  void theSameSeedFindsTheSameFailure() {
    Runner runner = FakeRunner.failingIf(scenario -> FakeRunner.has(scenario, "partition"));
    assertThat(explore(runner, Optional.empty()))
        .isPresent()
        .isEqualTo(explore(runner, Optional.empty()));
  }

  @Test
  void aGivenScenarioRunsFirstAsItIs() {
    Scenario given = FakeRunner.read("faults = [{ does = drop }]");
    assertThat(
            explore(FakeRunner.failingIf(scenario -> true), Optional.of(given))
                .map(Failure::scenario))
        .contains(given);
  }

  @Test
  void otherRunsKeepItsNetworkButNotExpectationsThatNeedItsRules() {
    Scenario given =
        FakeRunner.read(
            "network.governors = 7, byzantine.v1 = [{ does = mute }], expect.evidence-against = [v1]");
    Predicate<Scenario> fair =
        s ->
            s.network().equals(given.network())
                && s.expect().evidenceAgainst().isEmpty()
                && Tolerance.holds(s);
    assertThat(
            explore(
                FakeRunner.failingIf(s -> !s.equals(given) && !fair.test(s)), Optional.of(given)))
        .isEmpty();
  }

  @Test
  void variationsStayWithinTheToleranceAndKeepACalmPeriod() {
    Dice dice = new Dice(1);
    Variations variations = new Variations(GENERATOR, dice);
    Scenario scenario = GENERATOR.brief(dice);
    for (int i = 0; i < 200; i++) {
      scenario =
          variations.vary(scenario, new ConsensusStates.Place(ChainName.ALPHA, 1, i % 3, 1_000));
      assertThat(Tolerance.holds(scenario)).isTrue();
      assertThat(scenario.calm()).isPresent();
      assertThat(scenario.rules()).extracting(Rule::id).doesNotHaveDuplicates();
    }
  }
}
