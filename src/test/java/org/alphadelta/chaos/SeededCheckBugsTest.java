package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.CheckSet;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.search.SeededChangeBugs;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.consensus.SourceEdit;
import org.alphadelta.protocol.consensus.engine.EditedProduct;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Grades the scenarios of {@code adn chaos check} with the seeded bugs that other scenarios find. A
 * bug is found if a scenario is invalid with it, and valid without it. {@code
 * -Dcheck-bugs.scenarios=N} tries only N scenarios for each bug, and {@code
 * -Dcheck-bugs.only=REGEX} selects bugs by name.
 *
 * <p>Do not fit a scenario to a bug that is missed, because the grade would then say nothing about
 * unknown bugs.
 */
@Tag("full")
@Tag("long")
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class SeededCheckBugsTest {
  /**
   * The scenarios to try first, by a pattern for the bug's name. The order only saves time, because
   * all other scenarios follow.
   */
  private static final List<Hint> HINTS =
      List.of(
          new Hint(
              "TRANSFERS_.*|.*_MINTS|.*_ACCEPTED|WHOLE_.*", "hot-accounts power-cuts payments"),
          new Hint(
              "VOTES_LEFT_OUT|NEW_CHAINS_.*",
              "upgrade-with-power-cuts remote-signer cluster-upgrade"),
          new Hint("ABSENT_SIGNER_.*|WORKING_VALIDATORS_.*", "alarms sentries"),
          new Hint("NEW_GENESIS_.*|MAINNET_.*", "to-mainnet cluster-upgrade"),
          new Hint("SIGNATURE_.*|SIGNING_.*", "power-cuts locks signer-power-cuts"),
          new Hint(
              "(BLOCKS|JOURNAL|JOURNAL_DIRECTORY)_NOT_SYNCED",
              "power-cuts backups cluster-upgrade"),
          new Hint("RECOVERY_.*|RESTORE_.*|BACKUP_.*", "backups cluster-runbooks"),
          new Hint("JOURNAL_.*_SIGNER", "alarms remote-signer signer-power-cuts"),
          new Hint("JOURNAL_.*", "missed-heights power-cuts"),
          new Hint("SHARED_.*", "etcd-faults cluster-races"),
          new Hint("UPGRADE_SURVIVES_.*", "stale-copies refusals"),
          new Hint("REMOVED_KEY_.*", "retired-keys committee"),
          new Hint(".*", "committee refusals retired-keys"));

  private record Hint(String bugs, String scenarios) {}

  private final Set<ScenarioSource> validScenarios = new HashSet<>();

  @TempDir private Path classes;
  @TempDir private Path directory;

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void theSetFindsTwoThirdsOfTheBugs() throws IOException {
    Map<String, List<SourceEdit>> bugs = new LinkedHashMap<>();
    Stream.of(SeededNodeBugsTest.Bug.values())
        .filter(SeededNodeBugsTest.Bug::isFoundByAScenario)
        .forEach(bug -> bugs.put(bug.name(), List.of(bug.edit())));
    Stream.of(SeededChangeBugs.values()).forEach(bug -> bugs.put(bug.name(), bug.edits()));
    bugs.keySet().removeIf(bug -> !bug.matches(System.getProperty("check-bugs.only", ".*")));
    EditedProduct.of(bugs.values().stream().flatMap(List::stream).toList()).writeTo(classes);

    List<String> missed = new ArrayList<>();
    for (String bug : bugs.keySet()) {
      if (!searchFor(bug)) {
        missed.add(bug);
      }
    }

    System.out.printf(
        "Found %d of %d bugs. Missed: %s%n", bugs.size() - missed.size(), bugs.size(), missed);
    assertThat(missed).hasSizeLessThanOrEqualTo(bugs.size() / 3);
  }

  /** Runs scenarios with the bug until one is invalid, and returns whether one was. */
  private boolean searchFor(String bug) throws IOException {
    for (ScenarioSource scenario : orderScenarios(bug)) {
      SourceEdit.switchOn(bug);
      Result result = runScenario(scenario);
      List<String> violated =
          result.violatedProperties().stream().map(Result.PropertyResult::name).toList();
      System.out.printf(
          "%s | %s | %s %s%n", bug, scenario.name(), result.verdict().label(), violated);
      if (result.verdict() == Verdict.INVALID) {
        requireValidWithoutBugs(scenario);
        return true;
      }
    }
    return false;
  }

  private static List<ScenarioSource> orderScenarios(String bug) {
    Stream<ScenarioSource> likely =
        HINTS.stream()
            .filter(hint -> bug.matches(hint.bugs()))
            .flatMap(hint -> Stream.of(hint.scenarios().split(" ")))
            .map(CheckSet::find);
    return Stream.concat(likely, CheckSet.all().stream())
        .filter(scenario -> CheckSet.findSearch(scenario).isEmpty()) // Edits reach no engine.
        .distinct()
        .limit(Integer.getInteger("check-bugs.scenarios", Integer.MAX_VALUE))
        .toList();
  }

  private void requireValidWithoutBugs(ScenarioSource scenario) throws IOException {
    if (validScenarios.add(scenario)) {
      SourceEdit.switchOff();
      Result result = runScenario(scenario);
      assertThat(result.verdict())
          .as("%s: %s", scenario.name(), result.summary())
          .isEqualTo(Verdict.VALID);
    }
  }

  private Result runScenario(ScenarioSource scenario) throws IOException {
    Path out = Files.createTempDirectory(directory, "run");
    return CheckSet.runWithPatchedClasses(List.of(classes), List.of(scenario), 1, out)
        .getFirst()
        .result();
  }
}
