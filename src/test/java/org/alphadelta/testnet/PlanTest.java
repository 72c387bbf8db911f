package org.alphadelta.testnet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.Quorum;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** How the options edit the shipped scenarios. */
class PlanTest {
  @ParameterizedTest
  @CsvSource({"--to testnet, mission", "--change-validators, changing-validators"})
  void theDefaultsChangeNothing(String options, String name) {
    assertThat(scenario(options, Optional.empty()))
        .isEqualTo(ChaosCatalog.builtIn().read(ScenarioSource.shipped(name), Set.of()));
  }

  @ParameterizedTest
  @CsvSource({"5,1,4", "7,2,5", "11,4,8", "4,0,3", "16,0,15", "16,12,4"})
  void theStayersAreAsManyAsAskedForAndOneYesTooFewDoesNotApprove(
      int members, int staying, int governors) {
    String options = "--validators " + members + " --stay " + staying;
    Scenario approved = scenario(options, Optional.empty());
    Stage after = approved.stageAfter(3);

    assertThat(approved.network().governors()).hasSize(governors);
    assertThat(after.pair()).isEqualTo(PairName.TARGET);
    assertThat(after.stayers()).hasSize(staying);
    assertThat(Quorum.agreement(after.signing().size(), after.committee().members().size()))
        .isTrue();
    assertThat(scenario(options + " --one-short", Optional.empty()).stageAfter(3).rejected())
        .isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
"""
--remote-signer,           AGREEMENT, wait
--remote-signer,           VOTES,     transfer transfer wait propose
--listed-accounts,         SWAP,      transfer propose activate
--one-short,               ,          transfer propose activate
--cluster --from devnet,   ,          transfer propose activate join stop start
--late --to mainnet,       ,          transfer propose backup wait stop activate start restore join
--late --set a.b=c,        ,          transfer propose backup wait stop stop activate start restore start join
--change-validators --from mainnet, , add add add rotate remove stop stop start join
""")
  void eachFormHasItsOperationsAndCanBeReplayed(String options, ScenarioStep until, String life) {
    Scenario scenario = scenario(options, Optional.ofNullable(until));
    ScenarioSource written = new ScenarioSource(scenario.name(), ScenarioWriter.write(scenario));

    assertThat(scenario.life()).map(one -> one.kind().label()).containsExactly(life.split(" ", -1));
    assertThat(ChaosCatalog.builtIn().read(written, Set.of())).isEqualTo(scenario);
  }

  private static Scenario scenario(String options, Optional<ScenarioStep> until) {
    MissionFlags flags = new MissionFlags();
    new CommandLine(flags)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .parseArgs(options.split(" ", -1));
    Plan plan = new Plan(flags, new ChainParameterFlags(), until);
    assertThat(plan.impossible()).isEmpty();
    return plan.scenario();
  }
}
