package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.file.ScenarioWriter;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseScenariosTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"rolling-update", "mixed-network", "mixed-to-mainnet"})
  void aScenarioWithReleasesIsWrittenAsItWasReadAndNeedsRealProcesses(String name) {
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    Path file = Path.of("src/test/scenarios/releases", name + ".conf");
    Scenario read = catalog.read(ScenarioSource.file(file), Set.of(Mode.REAL));

    assertThat(catalog.read(new ScenarioSource(name, ScenarioWriter.write(read)), Set.of()))
        .isEqualTo(read);
    isRefused(ChaosRun.file(file), "--on real");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          seed = 1                                                  | no-such-commit
          network.releases.a.installation = nowhere                 | nowhere/adn
          network.releases.old.installation = here                  | either
          network.releases.this.commit = main                       | another name
          network.releases.old.nodes = [v1-signer]                  | v1-signer
          network.releases.b { commit = main, nodes = [v1] }        | two releases
          operations = [{ does = update, node = v1, to = next }]          | next
          operations = [{ does = update, node = v1, only = v2 }]          | only
          operations = [{ does = roll-back, node = v1 }]                  | earlier release
          byzantine.v1 = [{ does = equivocate-votes }]              | v1 runs another
          faults = [{ does = slow-fsync, node = v2, during = 1 }]   | v2 runs another
          """)
  void refusesAMistakeInOneLine(String mistake, String subject) {
    String sound =
        """
        network.releases.old { commit = no-such-commit, nodes = [v1] }
        operations = [{ does = update, node = v2, to = old }]
        """;

    isRefused(ChaosRun.text(sound + mistake).on(Mode.REAL), subject);
  }

  @ParameterizedTest
  @ValueSource(strings = {"update", "roll-back"})
  void theCatalogueOffersAChangeOfReleaseOnlyOnRealProcesses(String operation) {
    assertThat(ChaosCatalog.builtIn().names().find(operation).orElseThrow().runsOn())
        .containsExactly(Mode.REAL);
  }

  private void isRefused(ChaosRun run, String subject) {
    assertThatExceptionOfType(OperatorError.class)
        .isThrownBy(() -> run.run(directory))
        .satisfies(
            error -> {
              assertThat(error.exitCode()).isEqualTo(ExitCode.USAGE);
              assertThat(error.lines()).singleElement().asString().contains(subject);
            });
    assertThat(directory).isEmptyDirectory();
  }
}
