package org.alphadelta.chaos.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.alphadelta.cli.HelpOptions;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.OutputOption;
import org.alphadelta.harness.Postgres;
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
  private List<MachineFault> faults = List.of(MachineFault.values());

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
    if (rounds < 1 || pauseSeconds < 1 || blockInterval < 1) {
      throw OperatorError.usage(
          "--rounds, --pause-seconds and --block-interval-ms must each be at least 1.");
    }
    if (Postgres.programs().isEmpty()) {
      throw OperatorError.usage(
          "PostgreSQL is not in /usr/lib/postgresql. Install the Debian package postgresql.");
    }
    List<MachineFault> possible = possible();
    if (possible.isEmpty()) {
      throw OperatorError.usage(
          "None of these faults can be injected on this machine. Choose others with "
              + "--faults.");
    }
    ClusterPlan plan =
        new ClusterPlan(
            rounds,
            seed.orElseGet(() -> System.nanoTime() & 0xFFFF_FFFFL),
            possible,
            Duration.ofSeconds(pauseSeconds),
            blockInterval,
            !idle,
            homes.directory("adn-cluster"));
    say("homes and logs: " + plan.directory());
    ClusterVerdict verdict = new ClusterRun(plan, this::say).run();
    verdict.problems().forEach(this::say);
    say("repeat: " + plan.repeat());
    spec.commandLine().getOut().println(output.json() ? verdict.json() : text(verdict));
    return verdict.ok() ? ExitCode.DONE : ExitCode.NO;
  }

  private List<MachineFault> possible() {
    List<MachineFault> possible = new ArrayList<>();
    for (MachineFault fault : faults) {
      Optional<String> lacks = fault.lacks();
      if (lacks.isEmpty()) {
        possible.add(fault);
      } else {
        say("skipped: " + fault + ", which needs " + lacks.get());
      }
    }
    return possible;
  }

  private static String text(ClusterVerdict verdict) {
    List<String> words = new ArrayList<>();
    verdict
        .json()
        .fields()
        .forEachRemaining(field -> words.add(field.getKey() + " " + field.getValue()));
    return String.join(", ", words);
  }

  private void say(String line) {
    spec.commandLine().getErr().println(line);
  }
}
