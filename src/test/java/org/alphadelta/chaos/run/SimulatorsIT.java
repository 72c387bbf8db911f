package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.search.Runner;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The worker processes of a search. */
@NotInMainnetBuild
@ResourceLock(Simulated.SANDBOX)
class SimulatorsIT {
  private final ChaosCatalog catalog = ChaosCatalog.builtIn();
  private final Scenario scenario =
      catalog.read(
          new ScenarioSource("short", "network.governors = [v1]\nend.height = 12"),
          Set.of(Mode.SIM));

  @TempDir private Path directory;

  @Test
  @Tag("full")
  void aWorkerRepeatsTheRunOfThisJvmAndStaysUntilItIsClosed() {
    List<Entry> here = history(catalog.runner(Mode.SIM, directory, note -> {}));

    try (Simulators simulators = new Simulators(2)) {
      Runner runner = catalog.runner(Mode.SIM, directory, note -> {}, simulators);
      assertThat(history(runner)).isNotEmpty().isEqualTo(here);
      List<ProcessHandle> first = workers();
      assertThat(history(runner)).isEqualTo(here);
      assertThat(workers()).hasSize(1).isEqualTo(first);

      first.getFirst().destroyForcibly();
      assertThat(runner.run(scenario, entry -> {}, () -> false).verdict())
          .isEqualTo(Verdict.UNKNOWN);
      assertThat(history(runner)).isEqualTo(here);
    }
    assertThat(workers()).isEmpty();
  }

  @Test
  void readsALineWithSeveralHugeFrames() {
    record Line(String text) {}
    Line sent = new Line("0".repeat(23_000_000));

    assertThat(Simulators.parseJson(Json.toTree(sent).toString(), Line.class).text())
        .hasSameSizeAs(sent.text());
  }

  private List<Entry> history(Runner runner) {
    List<Entry> history = new ArrayList<>();
    assertThat(runner.run(scenario, history::add, () -> false).verdict()).isEqualTo(Verdict.VALID);
    return history;
  }

  private static List<ProcessHandle> workers() {
    return ProcessHandle.current()
        .children()
        .filter(child -> commandLine(child).contains(Simulators.class.getName()))
        .toList();
  }

  /** The JDK cuts a long command line, and the main class comes after the class path. */
  private static String commandLine(ProcessHandle process) {
    try {
      return Files.readString(Path.of("/proc", process.pid() + "", "cmdline"));
    } catch (IOException ended) {
      return "";
    }
  }
}
