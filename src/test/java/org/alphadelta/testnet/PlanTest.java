package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** How the options edit the shipped scenarios. */
class PlanTest {
  @Test
  void theDefaultsChangeNothing() {
    assertThat(scenario("--to testnet"))
        .isEqualTo(ChaosCatalog.builtIn().read(ScenarioSource.shipped("mission"), Set.of()));
  }

  @ParameterizedTest
  @CsvSource({"5,1,4", "7,2,5", "11,4,8", "4,0,3", "16,0,15", "16,12,4"})
  void theRemainingValidatorsAreAsManyAsAskedFor(int members, int staying, int governors) {
    String options = "--validators " + members + " --stay " + staying;
    Scenario approved = scenario(options);
    Stage first = approved.firstStage();
    List<String> yes = first.supporters(approved.operations().get(1).upgrade().orElseThrow());

    assertThat(approved.network().governors()).hasSize(governors);
    assertThat(first.hasGovernorSupermajority(yes)).isTrue();
    assertThat(yes).hasSize(members - staying);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--to mainnet", "--from devnet"})
  void eachFormCanBeReplayed(String options) {
    Scenario scenario = scenario(options);
    ScenarioSource written = new ScenarioSource(scenario.name(), ScenarioWriter.write(scenario));

    assertThat(scenario.operations())
        .map(one -> one.name())
        .containsExactly("transfer", "propose", "activate", "join");
    assertThat(ChaosCatalog.builtIn().read(written, Set.of())).isEqualTo(scenario);
  }

  private static Scenario scenario(String options) {
    Plan plan = new Plan();
    new CommandLine(plan)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(options.split(" ", -1));

    assertThat(plan.listOptionErrors()).isEmpty();
    return plan.scenario();
  }
}
