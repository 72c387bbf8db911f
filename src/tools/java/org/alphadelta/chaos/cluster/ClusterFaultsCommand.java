package org.alphadelta.chaos.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Joiner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import org.alphadelta.chaos.real.FailOver;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.run.ScenarioSource;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioLimits;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code adn chaos cluster} command. It runs one validator on three machines that share a real
 * PostgreSQL database, and injects faults into the machines and the database.
 */
@Command(
    name = "cluster",
    description =
        "Inject faults into a validator that runs on three machines, and check that it "
            + "recovers without signing twice or losing a block.",
    footer = {"  adn chaos cluster --rounds 2 --faults kill,failover"})
public final class ClusterFaultsCommand extends HelpOptions implements Callable<Integer> {
  private static final long SECONDS_PER_ROUND = 600;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--rounds",
      description = "Number of faults, injected one at a time (default: ${DEFAULT-VALUE}).",
      defaultValue = "18")
  private int rounds;

  @Option(
      names = "--seed",
      description = "Seed that chooses the order of the faults (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--faults",
      split = ",",
      paramLabel = "FAULT",
      description = "Faults to choose from: ${COMPLETION-CANDIDATES} (default: all).")
  private List<ClusterFault> faults = List.of(ClusterFault.values());

  @Option(
      names = "--pause-seconds",
      description = "How long a paused machine stays suspended (default: ${DEFAULT-VALUE}).",
      defaultValue = "30")
  private long pauseSeconds;

  @Option(
      names = "--block-interval-ms",
      description = "Time to wait before an empty block (default: ${DEFAULT-VALUE}).",
      defaultValue = "300")
  private long blockInterval;

  @Option(names = "--idle", description = "Send no transfers, so that blocks keep their interval.")
  private boolean idle;

  @Mixin private final HomesOption homes = new HomesOption();

  @Mixin private final OutputOption output = new OutputOption();

  @Override
  public Integer call() throws IOException {
    if (rounds < 1 || rounds > ScenarioLimits.OPERATIONS || pauseSeconds < 1 || blockInterval < 1) {
      throw OperatorError.usage(
          "--rounds must be from 1 to "
              + ScenarioLimits.OPERATIONS
              + ", and --pause-seconds and --block-interval-ms at least 1.");
    }
    List<ClusterFault> possible = possible();
    if (possible.isEmpty()) {
      throw OperatorError.usage(
          "None of these faults can be injected on this machine. Choose others with "
              + "--faults.");
    }
    Scenario scenario = scenario(possible);
    RunDirectory directory = RunDirectory.create(homes.directory("adn-cluster"));
    say("homes, logs and report: " + directory.path());
    ClusterFigures figures = new ClusterFigures(scenario, this::say);
    try (Interruption interruption = new Interruption()) {
      Outcome run =
          new ScenarioRunner(ChaosCatalog.builtIn(), figures, interruption, this::say)
              .run(scenario, Mode.REAL, directory);
      run.result().problems().forEach(this::say);
      say("repeat: " + run.replay());
      ObjectNode json = figures.json(run.result()::violations);
      spec.commandLine()
          .getOut()
          .println(
              output.json()
                  ? json
                  : Joiner.on(", ").withKeyValueSeparator(' ').join(json.properties()));
      return Outcome.exitCode(run.verdict());
    }
  }

  /** Returns a life in which each fault comes once before any comes again. */
  Scenario scenario(List<ClusterFault> possible) {
    long chosen = seed.orElseGet(() -> System.nanoTime() & 0xFFFF_FFFFL);
    Random random = new Random(chosen);
    List<String> life = new ArrayList<>();
    while (life.size() < rounds) {
      possible.forEach(
          fault ->
              life.add(
                  "{ does = fail-over, node = v1, fault = "
                      + fault
                      + (fault == ClusterFault.PAUSE
                          ? ", pause = " + pauseSeconds + "s }"
                          : " }")));
      Collections.shuffle(life.subList(life.size() - possible.size(), life.size()), random);
    }
    String text =
        String.join(
            "\n",
            "seed = " + chosen,
            "network { clustered = [v1], machines = 3, block-interval = " + blockInterval + "ms }",
            idle ? "load.transfers-per-second = 0" : "",
            "life = " + life.subList(0, rounds),
            "end.at-most = " + rounds * (pauseSeconds + SECONDS_PER_ROUND) + "s");
    return ChaosCatalog.builtIn().read(new ScenarioSource("cluster", text), Set.of(Mode.REAL));
  }

  private List<ClusterFault> possible() {
    List<ClusterFault> possible = new ArrayList<>();
    for (ClusterFault fault : faults) {
      Optional<String> lacks = FailOver.lacks(fault);
      if (lacks.isEmpty()) {
        possible.add(fault);
      } else {
        say("skipped: " + fault + ", which needs " + lacks.get());
      }
    }
    return possible;
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
