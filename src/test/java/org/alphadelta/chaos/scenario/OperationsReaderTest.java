package org.alphadelta.chaos.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OperationsReaderTest {

  private static Scenario read(String text) {
    return ChaosCatalog.builtIn().read(new ScenarioSource("scenario", text), Set.of(Mode.REAL));
  }

  @Test
  void theShippedScenarioIsShortAndReadsBack() {
    String text = ScenarioSource.shipped("founding-to-mainnet").text();
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(40);
    assertThat(read(ScenarioWriter.write(read(text)))).isEqualTo(read(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      operations = [{ does = restore, node = v1 }] | v1 has no backup
      operations = [{ does = rotat, node = v1 }] | Did you mean 'rotate'?
      operations = [{ does = rotate }] | 'rotate' needs 'node'
          operations = [{ does = hijack, node = v1 }] | has no remote signer
      operations = [{ does = add, node = v1 }] | Two nodes are named 'v1'
      operations = [{ does = add, node = V5 }] | cannot name a node
      operations = [{ does = wait }], joiners = [j1] | Remove 'joiners'
      operations = [{ does = wait }], byzantine.v1 = [{ does = departed-key }] | a key that leaves
      operations = [{ does = upgrade, no = [v4] }], byzantine.v4 = [{ does = late-stop }] | a Yes voter
      operations = [{ does = wait }], faults = [{ does = drop, during = 2 }] | this scenario has 1
      operations = [{ does = wait }], network.relays = false, faults = [{ does = drop }] | only relays
      operations = [{ does = stop, node = v1b }], network.clustered = [v1] | one machine of a cluster
      operations = [{ does = upgrade, newcomers = [n] }, { does = join, node = n, stays = true }] | Remove 'stays'
      operations = [{ does = wait }], byzantine.v4 = [{ does = early-swap }] | Add { does = upgrade }
      operations = [{ does = wait }], network.parameters { freeze = 5, notice = 8 } | at least 9
      operations = [{ does = upgrade }], network.parameters { notice = 20, horizon = 60 } | at least 70
      operations = [{ does = wait }], network.settings = [fast] | KEY=VALUE
      operations = [{ does = pay, node = v1 }] | Add { does = settle }
      network.tokens = [v1] | Add 'operations
      """)
  void anImpossibleScenarioIsRefusedInOneLine(String text, String advice) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.lines()).singleElement().asString().contains(advice));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operations = [{ does = activate }]",
        "operations = [{ does = upgrade, no = [v4] }, { does = follow, node = v4 }]",
        "operations = [{ does = leave, node = v1 }, { does = rotate, node = v1 }]",
        "operations = [{ does = upgrade, target = mainnet }, { does = upgrade }]",
        "operations = [{ does = upgrade, no = [v1, v2] }, { does = upgrade }]",
        "operations = [{ does = role, node = v1 }]",
        "operations = [{ does = leave, node = v1 }], network.governors = 1",
        "operations = [{ does = upgrade, min-governors = 5 }]",
        "operations = [{ does = upgrade, min-governors = 0 }]",
        "operations = [{ does = upgrade, min-public = 1 }]",
        "operations = [{ does = upgrade, newcomers = [a, b] }]",
        "operations = [{ does = stop, node = v2 }, { does = join, node = j1 }], network.governors = 2",
        "operations = [{ does = lag, node = v1 }, { does = settle }]"
      })
  void whatOnlyTheChainsCanDecideIsNoMistake(String text) {
    assertThat(read(text).hasOperations()).isTrue();
  }
}
