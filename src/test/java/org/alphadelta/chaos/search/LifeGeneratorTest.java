package org.alphadelta.chaos.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.alphadelta.ShortRun;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.real.RealRun;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Catalog;
import org.alphadelta.chaos.scenario.Operation;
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
    check(10);
  }

  @Test
  @Tag("full")
  void soDoThousandsOfSeeds() {
    check(ShortRun.size(4_000, 50));
  }

  private static void check(int seeds) {
    Catalog names = CATALOG.names();
    for (int seed = 0; seed < seeds; seed++) {
      Scenario life = LifeGenerator.draw(names, seed);
      String text = ScenarioWriter.write(life);
      assertThat(read(text)).as(text).isEqualTo(life).isEqualTo(LifeGenerator.draw(names, seed));
      assertThat(RealRun.refusals(life.withRules(List.of()))).as(text).isEmpty();
      assertThat(Tolerance.holds(life)).as(text).isTrue();
      assertThat(LifeModel.of(life, life.life().size()).hasQuorum()).isTrue();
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
    return CATALOG.read(new ScenarioSource("life", text), Set.of());
  }

  @Test
  @Tag("full")
  void drawsEveryOperationAndCommitteeSize() {
    Catalog names = CATALOG.names();
    List<Scenario> lives =
        LongStream.range(0, 300).mapToObj(seed -> LifeGenerator.draw(names, seed)).toList();
    assertThat(lives)
        .map(life -> life.network().members().size())
        .containsOnly(1, 2, 3, 4, 5, 6, 7);
    assertThat(lives)
        .flatMap(Scenario::life)
        .map(Operation::kind)
        .containsAll(
            Operation.Kind.builtIn().stream()
                .filter(kind -> !kind.needsSettling() && kind != Operation.Kind.SETTLE)
                .toList());
  }

  @Test
  void shrinkingRemovesPairedOperationsArgumentsFoundersAndSentries() {
    Scenario life =
        read(
            "network {relays=false, sentries.v1=[s1]}, life=[{does=stop, node=v2}, {does=upgrade, kept=v2}, {does=start, node=v2}]");
    Failure failure =
        new Failure(
            life,
            new Result(Verdict.INVALID, "", List.of(), List.of(), List.of()),
            "no-crash",
            false,
            3);
    assertThat(LifeReductions.withoutOperation(failure))
        .map(Scenario::life)
        .contains(life.life().subList(1, 2));
    assertThat(LifeReductions.withoutArgument(failure))
        .singleElement()
        .matches(one -> one.life().get(1).arguments().values().isEmpty());
    assertThat(Reductions.withoutValidator(failure))
        .anyMatch(one -> one.network().members().equals(List.of("v1", "v2", "v3")));
    assertThat(Reductions.withoutParts(failure))
        .anyMatch(one -> one.deployment().sentries().isEmpty());
  }
}
