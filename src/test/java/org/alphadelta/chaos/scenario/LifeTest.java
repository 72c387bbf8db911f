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

  @Test
  void eachNodeEndsOnTheChainsThatItHasChosen() {
    Stage last =
        read("""
        network { starts-as = testnet, clustered = [v1, v4] }
        life = [
          { does = join, node = j1 }
          { does = upgrade, no = [v4] }
          { does = upgrade, target = mainnet }
        ]
        """)
            .stageAfter(3);
    assertThat(last.places())
        .containsEntry("v4", PairName.SOURCE)
        .containsEntry("j1", PairName.TARGET)
        .containsEntry("v1", PairName.THIRD);
    assertThat(last.stayers()).containsExactly("v4");
    assertThat(last.committee().clustered()).containsExactly("v4");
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
      life = [{ does = activate }] | Nothing is proposed
      life = [{ does = leave, node = v1 }, { does = rotate, node = v1 }] | v1 is not a validator at this point
      life = [{ does = upgrade, target = mainnet }, { does = upgrade }] | No upgrade leads from mainnet
      life = [{ does = upgrade, no = [v1, v2] }, { does = upgrade }] | none after a rejected one
      life = [{ does = add, node = v1 }] | Two nodes are named 'v1'
      life = [{ does = add, node = V5 }] | cannot name a node
      life = [{ does = wait }], upgrade {} | Remove 'upgrade'
      life = [{ does = wait }], faults = [{ does = drop, during = 2 }] | this scenario has 1
      life = [{ does = wait }], network.relays = false, faults = [{ does = drop }] | only relays
      network.tokens = [v1] | Add 'life
      """)
  void anImpossibleLifeIsRefusedInOneLine(String text, String advice) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.lines()).singleElement().asString().contains(advice));
  }
}
