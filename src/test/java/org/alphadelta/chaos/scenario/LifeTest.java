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

  @Test
  void aFormerValidatorStaysIfItHasJoinedWithThatSetting() {
    Stage last =
        read("""
        life = [
          { does = upgrade, newcomers = [n1] }
          { does = join, node = n1, pins = latest, stays = true }
          { does = leave, node = n1 }
          { does = leave, node = v4 }
          { does = upgrade }
        ]
        """)
            .stageAfter(5);
    assertThat(last.places())
        .containsEntry("n1", PairName.TARGET)
        .containsEntry("v4", PairName.THIRD);
  }

  @ParameterizedTest
  @CsvSource({"v3, false", "v4, true"})
  void anUpgradeNeedsTheYesOfItsNewGovernors(String promoted, boolean rejected) {
    Scenario life =
        read(
            """
            network { governors = 1, validators = 3 }
            life = [{ does = upgrade, no = [v4], kept = [v4], promoted = [%s] }]
            """
                .formatted(promoted));
    assertThat(life.stageAfter(1).rejected()).isEqualTo(rejected);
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
          life = [{ does = upgrade, no = [v4] }, { does = follow, node = v4 }] | Name it under 'kept'
          life = [{ does = hijack, node = v1 }] | has no remote signer
      life = [{ does = leave, node = v1 }, { does = rotate, node = v1 }] | v1 is not a validator at this point
      life = [{ does = upgrade, target = mainnet }, { does = upgrade }] | No upgrade leads from mainnet
      life = [{ does = upgrade, no = [v1, v2] }, { does = upgrade }] | none after a rejected upgrade
      life = [{ does = add, node = v1 }] | Two nodes are named 'v1'
      life = [{ does = add, node = V5 }] | cannot name a node
      life = [{ does = wait }], joiners = [j1] | Remove 'joiners'
      life = [{ does = role, node = v1 }] | already has this role
      life = [{ does = leave, node = v1 }], network.governors = 1 | no governor
      life = [{ does = wait }], byzantine.v1 = [{ does = departed-key }] | a key that leaves
      life = [{ does = upgrade, no = [v4] }], byzantine.v4 = [{ does = late-stop }] | a Yes voter
      life = [{ does = wait }], faults = [{ does = drop, during = 2 }] | this scenario has 1
      life = [{ does = wait }], network.relays = false, faults = [{ does = drop }] | only relays
      life = [{ does = stop, node = v1b }], network.clustered = [v1] | one machine of a cluster
      life = [{ does = backup, node = v1 }, { does = upgrade, target = mainnet }, { does = restore, node = v1 }], network.clustered = [v1] | has since handed over
      life = [{ does = upgrade, newcomers = [n] }, { does = join, node = n, stays = true }] | Remove 'stays'
      life = [{ does = upgrade, min-governors = 5 }] | from 1 to 4
      life = [{ does = upgrade, min-governors = 0 }] | from 1 to 4
      life = [{ does = upgrade, min-public = 1 }] | at most 0
      life = [{ does = wait }], byzantine.v4 = [{ does = early-swap }] | Add { does = upgrade }
      life = [{ does = wait }], network.parameters { freeze = 5, notice = 8 } | at least 9
      life = [{ does = upgrade }], network.parameters { notice = 20, horizon = 60 } | at least 70
      life = [{ does = wait }], network.settings = [fast] | KEY=VALUE
      life = [{ does = upgrade, newcomers = [a, b] }] | Shorten 'newcomers'
      life = [{ does = stop, node = v2 }, { does = join, node = j1 }], network.governors = 2 | the chains stand still
      life = [{ does = pay, node = v1 }] | Add { does = settle }
      life = [{ does = lag, node = v1 }, { does = settle }] | Only an observer
      life = [{ does = pay, node = v1 }, { does = upgrade, target = testnet, accounts = listed }, { does = settle }] | Remove 'accounts'
      network.tokens = [v1] | Add 'life
      """)
  void anImpossibleLifeIsRefusedInOneLine(String text, String advice) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.lines()).singleElement().asString().contains(advice));
  }

  @Test
  void sentriesStayAndFollowWithTheirValidator() {
    Scenario life =
        read(
            """
            network { relays = false, sentries.v4 = [s1] }
            life = [{ does = upgrade, absent = [v4], kept = [v4] }, { does = follow, node = v4 }]
            """);
    assertThat(life.stageAfter(1).stayers()).containsExactly("v4");
    assertThat(life.stageAfter(1).signing()).containsExactly("v1", "v2", "v3");
    assertThat(life.stageAfter(1).place("s1")).isEqualTo(PairName.SOURCE);
    assertThat(life.stageAfter(2).signing()).contains("v4");
    assertThat(life.stageAfter(2).place("s1")).isEqualTo(PairName.TARGET);
  }
}
