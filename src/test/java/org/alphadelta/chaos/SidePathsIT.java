package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.harness.Simulated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates short scenarios from {@code src/test/scenarios/operations}, in which a node leaves the
 * path of a Yes voter.
 */
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
@Tag("full")
class SidePathsIT {
  @TempDir private Path directory;
  private final Set<String> conditions = ConcurrentHashMap.newKeySet();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "byzantine-remains",
        "restarted-with-new-parameters",
        "late-way-to-mainnet",
        "snapshot-joiner-journal"
      })
  void isValid(String name) throws IOException {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    String text = Files.readString(Path.of("src/test/scenarios/operations", name + ".conf"));
    Scenario scenario = catalog.read(new ScenarioSource(name, text), Set.of(Mode.SIM));

    Result result =
        catalog.runner(Mode.SIM, directory, note -> {}).run(scenario, this::see, () -> false);

    assertThat(result.verdict()).as(result.summary()).isEqualTo(Verdict.VALID);
  }

  @Test
  void aRestoredValidatorBehindASentrySaysThatSigningIsDisabledAndReachesMainnet()
      throws IOException {
    isValid("private-restore-on-mainnet");

    assertThat(conditions).contains(ConditionCode.CHAIN_BARRED.label());
  }

  @Test
  void aRecoveredSignerRefusesItsRestoredNodeWhichGetsPastMissingParameters() throws IOException {
    isValid("restore-with-a-signer-past-dropped-chains");

    assertThat(conditions).contains(ConditionCode.CHAIN_BARRED.label());
  }

  @Test
  void aRecoveredSignerRefusesItsRestoredNodeBehindASentryOfMainnet() throws IOException {
    isValid("private-restore-with-a-signer");

    assertThat(conditions).contains(ConditionCode.CHAIN_BARRED.label());
  }

  private void see(Entry entry) {
    if (entry.event() instanceof Event.HealthReported health) {
      conditions.addAll(health.conditions());
    }
  }
}
