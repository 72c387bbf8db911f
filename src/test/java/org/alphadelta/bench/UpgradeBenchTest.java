package org.alphadelta.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class UpgradeBenchTest {
  @Test
  void anUnknownSituationIsAUsageErrorThatListsTheKnownOnes() {
    StringWriter err = new StringWriter();
    CommandLine bench = BenchMain.commandLine().setErr(new PrintWriter(err, true));
    assertThat(bench.execute("upgrade", "--situation", "nobody")).isEqualTo(2);
    assertThat(err.toString())
        .isEqualToIgnoringNewLines(
            "adn: --situation: found 'nobody', expected one of all-present, one-dead, one-no");
  }

  @Test
  void aFailedBenchmarkPrintsOneLine(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "no directory");
    StringWriter err = new StringWriter();
    CommandLine bench = BenchMain.commandLine().setErr(new PrintWriter(err, true));
    assertThat(bench.execute("upgrade", "--dir", file.toString())).isEqualTo(1);
    assertThat(err.toString().lines()).hasSize(2).last().asString().startsWith("adn: ");
  }

  private static UpgradeTimes pause(UpgradeScenario situation, int accounts, long millis) {
    return new UpgradeTimes(situation, accounts, millis, 0, 0);
  }

  @Test
  void theTargetComparesTheFewestAndTheMostAccountsWithAllValidatorsPresent() {
    UpgradeTimes few = pause(UpgradeScenario.ALL_PRESENT, 10, 1_000);
    UpgradeTimes other = pause(UpgradeScenario.ONE_DEAD, 1, 9_000);
    assertThat(PauseTarget.of(List.of(few, other))).isEmpty();
    assertThat(PauseTarget.of(List.of(pause(UpgradeScenario.ALL_PRESENT, 99, 4_000), few, other)))
        .contains(new PauseTarget(10, 99, 3_000, 3_000, true));
    assertThat(PauseTarget.of(List.of(few, pause(UpgradeScenario.ALL_PRESENT, 99, 4_001))))
        .contains(new PauseTarget(10, 99, 3_001, 3_000, false));
  }

  @Test
  void theNewCommitteeCanStartInEverySituation() {
    List<Integer> validators = List.of(1, 2, 3, 4);
    for (UpgradeScenario situation : UpgradeScenario.values()) {
      int leaving = situation.leavers(validators).size();
      int alive = leaving - (situation.oneDies() ? 1 : 0);
      assertThat(3 * alive).as(situation.label()).isGreaterThan(2 * leaving);
    }
  }
}
