package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.junit.jupiter.api.Test;

class ExplorerTest {
  private static final ScenarioGenerator GENERATOR = new ScenarioGenerator(FakeRunner.behaviours());

  private static Optional<Failure> explore(Runner runner) {
    Explorer explorer = new Explorer(runner, new ConsensusGuide(GENERATOR, 1));
    return explorer.searchUntilFailure(() -> false, () -> explorer.startedRunCount() < 60);
  }

  @Test
  void theSameSeedFindsTheSameFailure() {
    Runner runner = FakeRunner.failingIf(scenario -> FakeRunner.has(scenario, "partition"));
    assertThat(explore(runner)).isPresent().isEqualTo(explore(runner));
  }

  @Test
  void variationsStayWithinTheToleranceAndKeepACalmPeriod() {
    Dice dice = new Dice(1);
    Variations variations = new Variations(GENERATOR, dice);
    Scenario scenario = GENERATOR.drawShortScenario(dice);
    for (int i = 0; i < 200; i++) {
      scenario =
          variations.vary(scenario, new ConsensusStates.Place(ChainName.ALPHA, 1, i % 3, 1_000));
      assertThat(Tolerance.isTolerable(scenario)).isTrue();
      assertThat(scenario.calm()).isPresent();
      assertThat(scenario.rules()).extracting(Rule::id).doesNotHaveDuplicates();
    }
  }
}
