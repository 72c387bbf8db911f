package org.alphadelta.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.history.Verdict;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.simulator.Sandbox;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * A seed gives the same history in another JVM, whatever has run there before. {@code
 * -Dadn.seeds=N} sets the number of runs, and {@code -Dadn.seed=N} the first seed.
 */
@Tag("simulated")
@ResourceLock(Simulated.SANDBOX)
@Tag("full")
class DeterminismIT {
  private static final ScenarioSource CLUSTER =
      new ScenarioSource(
          "cluster",
          """
          network { governors = 2, clustered = [v1], parameters.voting-period = 20 }
          operations = [{ does = upgrade }, { does = fail-over, node = v1, fault = shutdown }]
          faults = [
            { does = etcd-late-writes, node = v1, during = 1, for = 2s }
            { does = power-loss, node = v1, during = 1, at.step = activated, for = 2s }
          ]
          """);

  private static final List<String> SCENARIOS =
      List.of(
          "byzantine-during-an-upgrade",
          CLUSTER.name(),
          "one-equivocator",
          "runbooks",
          "sentries",
          "bad-network",
          "payments",
          "wrong-clocks",
          "mission",
          "failing-disks",
          "changing-validators",
          "lying-to-a-joiner");

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void twoJvmsAgreeOnRunsInOppositeOrders(@TempDir Path directory) throws Exception {
    List<String> runs =
        IntStream.range(0, Integer.getInteger("adn.seeds", 1))
            .mapToObj(
                i -> SCENARIOS.get(i % SCENARIOS.size()) + ":" + (Long.getLong("adn.seed", 1) + i))
            .toList();
    Path output = directory.resolve("other.txt");
    List<String> command =
        Terminal.words(
            "%s %s -XX:+UseParallelGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -cp %s %s %s %s",
            Launch.ofBuiltJar().java(),
            Sandbox.JVM_OPTIONS,
            System.getProperty("java.class.path"),
            DeterminismIT.class.getName(),
            directory.resolve("elsewhere"),
            runs.reversed());
    Process other = Launch.start(command, System.getenv(), output);
    try {
      List<String> here = new ArrayList<>();
      for (String run : runs) {
        here.add(digest(run, directory.resolve("here")));
      }
      other.waitFor();
      assertThat(Files.readAllLines(output)).containsAll(here);
      assertThat(here.stream().limit(3)).allMatch(run -> run.contains(" " + Verdict.VALID + " "));
    } finally {
      other.destroyForcibly();
    }
  }

  /**
   * Takes a scratch directory and runs such as {@code sentries:3}, and prints the digest of each.
   */
  public static void main(String[] arguments) throws IOException {
    for (String run : List.of(arguments).subList(1, arguments.length)) {
      System.out.println(digest(run, Path.of(arguments[0])));
    }
  }

  private static String digest(String run, Path scratch) throws IOException {
    String[] parts = run.split(":", 2);
    ChaosCatalog catalog = ChaosCatalog.builtIn();
    Scenario scenario =
        catalog
            .read(
                parts[0].equals(CLUSTER.name()) ? CLUSTER : ScenarioSource.find(parts[0]),
                Set.of(Mode.SIM))
            .withSeed(Long.parseLong(parts[1]));
    RunDirectory directory = RunDirectory.create(scratch);
    Result result =
        ScenarioRunner.of(catalog)
            .runAndRecord(scenario, Mode.SIM, directory, new Simulators(1))
            .result();
    String digest = Hashing.sha256().hashBytes(Files.readAllBytes(directory.history())).toString();
    Directories.delete(scratch);
    return run + " " + digest + " " + result.verdict() + " " + result.summary();
  }
}
