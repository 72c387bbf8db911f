package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.NetworkFault;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.Dice;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.Labeled;
import org.junit.jupiter.api.Test;

class ScenarioGeneratorTest {
  private static final ScenarioGenerator GENERATOR = new ScenarioGenerator(FakeRunner.behaviours());
  private static final List<Scenario> PLAIN = scenarios(ScenarioGenerator.Shape.plain(15));
  private static final List<Scenario> BOTH_CHAINS =
      scenarios(new ScenarioGenerator.Shape(25, false, true, Duration.ZERO));

  private static final List<Scenario> SIGNERS =
      scenarios(new ScenarioGenerator.Shape(4, true, false, Duration.ZERO));

  private static List<Scenario> scenarios(ScenarioGenerator.Shape shape) {
    return LongStream.range(0, 90).mapToObj(seed -> GENERATOR.scenario(seed, shape)).toList();
  }

  @Test
  void seedsCoverEverySizeBehaviourAndFault() {
    assertThat(PLAIN)
        .extracting(s -> s.network().members().size())
        .contains(1, 2, 3, 4, 5, 6, 7, 10, 13);
    Set<String> used =
        Stream.of(PLAIN, BOTH_CHAINS, SIGNERS)
            .flatMap(List::stream)
            .flatMap(s -> s.rules().stream())
            .map(Rule::does)
            .collect(Collectors.toSet());
    assertThat(used)
        .containsAll(FakeRunner.behaviours().stream().map(CatalogEntry::name).toList())
        .containsAll(Stream.of(NetworkFault.values()).map(Labeled::label).toList())
        .containsAll(
            Stream.of(HostFault.values())
                .filter(fault -> fault.entry().runsOn().contains(Mode.ENGINE))
                .map(Labeled::label)
                .toList());
  }

  @Test
  void fewerThanAThirdAreFaultyAndTheCalmHasItsBound() {
    for (Scenario scenario : Stream.concat(PLAIN.stream(), BOTH_CHAINS.stream()).toList()) {
      int size = scenario.network().members().size();
      assertThat(3 * Tolerance.faultyNodes(scenario.rules()).size()).isLessThan(size);
      assertThat(scenario.calm()).isPresent();
      assertThat(scenario.expect().decidesWithinRounds()).hasValue(2 * ((size - 1) / 3) + 2);
    }
  }

  @Test
  void aGeneratedScenarioIsAnOrdinaryFile() {
    for (Scenario scenario :
        List.of(
            PLAIN.get(1),
            PLAIN.get(3),
            BOTH_CHAINS.get(2),
            SIGNERS.get(2),
            SIGNERS.get(3),
            GENERATOR.drawShortScenario(new Dice(1)))) {
      assertThat(FakeRunner.read(ScenarioWriter.write(scenario)))
          .isEqualTo(ScenarioDraft.of(scenario, d -> d.name = "test"));
    }
  }
}
