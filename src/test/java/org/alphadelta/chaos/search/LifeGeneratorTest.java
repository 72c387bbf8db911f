package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifeGeneratorTest {
  private static final ChaosCatalog CATALOG = ChaosCatalog.builtIn();

  @Test
  void drawsLivesThatReadBackEqualAndMustSucceed() {
    check(30);
  }

  @Test
  @Tag("full")
  void soDoThousandsOfSeeds() {
    check(4_000);
  }

  private static void check(int seeds) {
    Catalog names = CATALOG.names();
    for (int seed = 0; seed < seeds; seed++) {
      Scenario life = LifeGenerator.draw(names, seed);
      String text = ScenarioWriter.write(life);
      assertThat(read(text)).as(text).isEqualTo(life).isEqualTo(LifeGenerator.draw(names, seed));
      assertThat(Tolerance.holds(life)).as(text).isTrue();
      assertThat(life.stageAfter(life.life().size()).hasQuorum()).isTrue();
      assertThat(life.faults()).allMatch(fault -> fault.duration().isPresent());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      true  | {does=stop, node=v1}      | seed=1
      false | {does=stop, node=v1}      | byzantine.v4=[{does=mute}]
      false | {does=leave, node=v1}     | byzantine.v4=[{does=mute}]
      true  | {does=remove, node=v4}    | byzantine.v4=[{does=mute}]
      true  | {does=upgrade, no=v1}     | seed=1
      false | {does=upgrade, no=v1}     | byzantine.v4=[{does=mute}]
      true  | {does=upgrade, no=v4}     | byzantine.v4=[{does=mute}]
      true  | {does=lose-disk, node=v1} | seed=1
      false | {does=lose-disk, node=v1} | network.governors=1
      true  | {does=lose-disk, node=v1} | network {governors=3, remote-signers=v1}
      false | {does=lose-disk, node=v1} | byzantine.v4=[{does=mute}]
          false | {does=lose-disk, node=v1} | network {governors=2, pruned=[v2]}
          true  | {does=propose, no=v1}, {does=stop, node=v2}, {does=activate}, {does=start, node=v2} | seed=1
      """)
  void countsStoppedAndLyingValidatorsAgainstEveryQuorum(boolean holds, String life, String rest) {
    assertThat(Tolerance.holds(read("life=[" + life + "], " + rest))).isEqualTo(holds);
  }

  private static Scenario read(String text) {
    return CATALOG.read(new ScenarioSource("life", text), Set.of(Mode.REAL));
  }
}
