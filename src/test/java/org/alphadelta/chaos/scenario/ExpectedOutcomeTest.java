package org.alphadelta.chaos.scenario;

import static org.alphadelta.chaos.scenario.OperationOutcome.DONE;
import static org.alphadelta.chaos.scenario.OperationOutcome.LAPSED;
import static org.alphadelta.chaos.scenario.OperationOutcome.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import org.alphadelta.chaos.scenario.file.ScenarioReader;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpectedOutcomeTest {
  private static final Catalog CATALOG = new Catalog(List.of());

  /** Also checks that the scenario is written as it was read. */
  private static List<OperationCall> read(String text) {
    Scenario scenario = ScenarioReader.read("scenario", text, CATALOG);
    assertThat(ScenarioReader.read("scenario", ScenarioWriter.write(scenario), CATALOG))
        .isEqualTo(scenario);
    return scenario.operations();
  }

  @Test
  void anOperationOverridesTheScenariosDefault() {
    String operations =
        "operations = [{does=wait}, {does=leave, node=v1, expect=refused}, {does=upgrade, expect=[done, lapsed]}]";
    assertThat(read(operations))
        .map(OperationCall::expected)
        .containsExactly(Set.of(), Set.of(REFUSED), Set.of(DONE, LAPSED));
    assertThat(read(operations + ", expect.operations = done"))
        .map(OperationCall::expected)
        .containsExactly(Set.of(DONE), Set.of(REFUSED), Set.of(DONE, LAPSED));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "operations = [{does=wait, expect=failed}] | failed",
        "operations = [{does=wait, expect=[]}] | not empty",
        "expect.operations = done | needs 'operations'"
      })
  void refusesAnExpectationThatCannotBeMet(String text, String words) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(OperatorError.class)
        .hasMessageContaining(words);
  }
}
