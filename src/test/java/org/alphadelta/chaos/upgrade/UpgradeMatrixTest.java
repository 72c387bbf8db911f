package org.alphadelta.chaos.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.alphadelta.actor.UpgradeStep;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.upgrade.UpgradeCase.Start;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeMatrixTest {
  @Test
  void ordersCasesRoundRobinAndIndependentlyOfTheInputOrder() {
    List<UpgradeCase> all = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      all.add(kill(Start.BEFORE_ACTIVATION, i));
    }
    all.add(kill(Start.BEFORE_VOTE, 1));
    all.add(kill(Start.BEFORE_VOTE, 2));

    List<UpgradeCase> chosen = UpgradeMatrix.roundRobin(all, 7);

    assertThat(chosen.stream().map(UpgradeCase::start).limit(6))
        .containsExactly(
            Start.BEFORE_ACTIVATION,
            Start.BEFORE_VOTE,
            Start.BEFORE_ACTIVATION,
            Start.BEFORE_VOTE,
            Start.BEFORE_ACTIVATION,
            Start.BEFORE_ACTIVATION);
    Collections.shuffle(all, new Random(1));
    assertThat(UpgradeMatrix.roundRobin(all, 7)).isEqualTo(chosen);
    assertThat(UpgradeMatrix.roundRobin(all, 8))
        .isNotEqualTo(chosen)
        .containsExactlyInAnyOrderElementsOf(all);
  }

  @Test
  void aRareFaultIsAmongTheFirstCases() {
    List<UpgradeCase> all = new ArrayList<>();
    for (int i = 1; i <= 100; i++) {
      all.add(kill(Start.BEFORE_ACTIVATION, i));
    }
    UpgradeCase rare =
        new UpgradeCase(
            Start.BEFORE_ACTIVATION,
            InjectedFault.SYNC_FAILED,
            FaultPoint.parse("ChainSwap syncDirectory chains 1"));
    all.add(rare);

    assertThat(UpgradeMatrix.roundRobin(all, 7).subList(0, 2)).contains(rare);
  }

  @Test
  void reportsAStepThatNoRunPasses() {
    List<FaultPoint> passed =
        Stream.of(UpgradeStep.values())
            .skip(1)
            .map(step -> FaultPoint.parse("ChainSwap persist succession." + step + ".1 1"))
            .toList();

    UpgradeMatrix.requireEveryStep(passed);
    assertThatThrownBy(() -> UpgradeMatrix.requireEveryStep(passed.subList(0, passed.size() - 1)))
        .hasMessageContaining("[handed-over]");
  }

  @Test
  void reportsACopyOfTheAccountsThatNoRunPasses() {
    List<FaultPoint> passed =
        Stream.of(
                "AccountStager mkdirs chains/alpha.staging 1",
                "AccountStager mkdirs chains/delta.staging 1",
                "StateMigrator rename chains/alpha.staging 1",
                "StateMigrator rename chains/delta.staging 1")
            .map(FaultPoint::parse)
            .toList();

    UpgradeMatrix.requireEveryCopy(passed);
    assertThatThrownBy(() -> UpgradeMatrix.requireEveryCopy(passed.subList(0, 3)))
        .hasMessageContaining(passed.getLast().toString());
  }

  @Test
  void doesNotRemoveAFileThatNoPeerHas() {
    FaultPoint event = new FaultPoint("Governor", FaultPoint.PERSIST, "governor.vote-cast.1", 1);

    assertThat(new UpgradeCase(Start.BEFORE_VOTE, InjectedFault.PARAMETERS_GONE, event))
        .matches(one -> !one.isPossible());
    assertThat(new UpgradeCase(Start.BEFORE_ACTIVATION, InjectedFault.PARAMETERS_GONE, event))
        .matches(UpgradeCase::isPossible);
  }

  @Test
  void aCaseStartsWhereTheStepOfItsActorBeganAndCountsFromThere(@TempDir Path saved)
      throws IOException {
    FaultPoint sync = FaultPoint.parse("ChainSwap syncDirectory chains 1");
    List<FaultPoint> passed =
        List.of(
            sync,
            FaultPoint.parse("ChainSwap persist one 1"),
            sync.at(2),
            FaultPoint.parse("Governor persist other 1"),
            sync.at(3));
    for (String step : List.of("0", "2", "3")) {
      Files.createDirectory(saved.resolve(step));
    }
    StepHomes homes = new StepHomes(saved);

    assertThat(homes.before(passed.get(1), passed).home()).isEqualTo(saved.resolve("0"));
    assertThat(homes.before(sync.at(3), passed))
        .isEqualTo(new StepHomes.Entry(saved.resolve("2"), sync.at(2)));
  }

  @Test
  void aByteThatChangesAndAFileThatComesOrGoesAreFound(@TempDir Path pair) throws IOException {
    for (String name : List.of("changed", "gone", "same")) {
      Files.writeString(pair.resolve(name), "a");
    }
    Files.writeString(pair.resolve("LOG"), "Compacting, long ago");
    OldChainFiles files = OldChainFiles.of(pair);

    Files.writeString(pair.resolve("changed"), "b");
    Files.move(pair.resolve("gone"), pair.resolve("new"));

    assertThat(files.changed()).map(Path::toString).containsExactly("changed", "gone", "new");
  }

  private static UpgradeCase kill(Start start, int occurrence) {
    return new UpgradeCase(
        start,
        InjectedFault.KILLED_BEFORE,
        new FaultPoint("ChainSwap", "write", "chains/current", occurrence));
  }

  @Test
  void theResultCountsFailedAndBlockedCases() {
    FaultPoint point = FaultPoint.parse("ChainSwap write chains 1");
    var one = new UpgradeCase(UpgradeCase.Start.BEFORE_VOTE, InjectedFault.DISK_FULL, point);
    var outcome = new UpgradeTrial.Outcome(true, false, true, Optional.of("lost"), 2.6);

    UpgradeMatrixResult result = UpgradeMatrixResult.of(9, Map.of(one, outcome), 7.2);

    assertThat(result.passed()).isFalse();
    assertThat(Json.write(result).utf8())
        .isEqualToIgnoringWhitespace(
            """
            {"available":9,"cases":1,"ok":0,"blocked":1,"by_kind":{"disk-full":1},
            "seconds":7,"slowest_case_seconds":3,"failures":["lost"]}
            """);
  }
}
