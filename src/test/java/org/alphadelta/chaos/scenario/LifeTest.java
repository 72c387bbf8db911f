package org.alphadelta.chaos.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LifeTest {

  private static Scenario read(String text) {
    return ChaosCatalog.builtIn().read(new ScenarioSource("life", text), Set.of(Mode.REAL));
  }

  @Test
  void theShippedLifeIsShortAndReadsBack() {
    String text = ScenarioSource.shipped("whole-life").text();
    assertThat(text.lines()).hasSizeLessThanOrEqualTo(40);
    assertThat(read(ScenarioWriter.write(read(text)))).isEqualTo(read(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
      life = [{ does = restore, node = v1 }] | v1 has no backup
      life = [{ does = rotat, node = v1 }] | Did you mean 'rotate'?
      life = [{ does = rotate }] | 'rotate' needs 'node'
          life = [{ does = hijack, node = v1 }] | has no remote signer
      life = [{ does = add, node = v1 }] | Two nodes are named 'v1'
      life = [{ does = add, node = V5 }] | cannot name a node
      life = [{ does = wait }], joiners = [j1] | Remove 'joiners'
      life = [{ does = wait }], byzantine.v1 = [{ does = departed-key }] | a key that leaves
      life = [{ does = upgrade, no = [v4] }], byzantine.v4 = [{ does = late-stop }] | a Yes voter
      life = [{ does = wait }], faults = [{ does = drop, during = 2 }] | this scenario has 1
      life = [{ does = wait }], network.relays = false, faults = [{ does = drop }] | only relays
      life = [{ does = stop, node = v1b }], network.clustered = [v1] | one machine of a cluster
      life = [{ does = upgrade, newcomers = [n] }, { does = join, node = n, stays = true }] | Remove 'stays'
      life = [{ does = wait }], byzantine.v4 = [{ does = early-swap }] | Add { does = upgrade }
      life = [{ does = wait }], network.parameters { freeze = 5, notice = 8 } | at least 9
      life = [{ does = upgrade }], network.parameters { notice = 20, horizon = 60 } | at least 70
      life = [{ does = wait }], network.settings = [fast] | KEY=VALUE
      life = [{ does = pay, node = v1 }] | Add { does = settle }
      network.tokens = [v1] | Add 'life
      """)
  void anImpossibleLifeIsRefusedInOneLine(String text, String advice) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.lines()).singleElement().asString().contains(advice));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "life = [{ does = activate }]",
        "life = [{ does = upgrade, no = [v4] }, { does = follow, node = v4 }]",
        "life = [{ does = leave, node = v1 }, { does = rotate, node = v1 }]",
        "life = [{ does = upgrade, target = mainnet }, { does = upgrade }]",
        "life = [{ does = upgrade, no = [v1, v2] }, { does = upgrade }]",
        "life = [{ does = role, node = v1 }]",
        "life = [{ does = leave, node = v1 }], network.governors = 1",
        "life = [{ does = upgrade, min-governors = 5 }]",
        "life = [{ does = upgrade, min-governors = 0 }]",
        "life = [{ does = upgrade, min-public = 1 }]",
        "life = [{ does = upgrade, newcomers = [a, b] }]",
        "life = [{ does = stop, node = v2 }, { does = join, node = j1 }], network.governors = 2",
        "life = [{ does = lag, node = v1 }, { does = settle }]"
      })
  void whatOnlyTheChainsCanDecideIsNoMistake(String text) {
    assertThat(read(text).isLife()).isTrue();
  }
}
