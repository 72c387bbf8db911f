package org.alphadelta.chaos.kill;

import java.io.IOException;
import java.util.Optional;
import org.alphadelta.chaos.run.ChaosCatalog;
import org.alphadelta.chaos.run.Interruption;
import org.alphadelta.chaos.run.Outcome;
import org.alphadelta.chaos.run.RunDirectory;
import org.alphadelta.chaos.run.ScenarioRunner;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.HomesOption;
import org.alphadelta.harness.ToolCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code adn chaos kill}: repeatedly kills the processes of real validators. */
@Command(
    name = "kill",
    description =
        "Kill validators of a real network under load, and check that none signs "
            + "twice or loses a block.",
    footer = {"  adn chaos kill --kills 4"})
public final class KillCommand extends ToolCommand {
  @Option(names = "--kills", description = "Number of kills (default: ${DEFAULT-VALUE}).")
  private int kills = 100;

  @Option(names = "--validators", description = "Number of validators (default: ${DEFAULT-VALUE}).")
  private int validators = 4;

  @Option(
      names = "--block-interval-ms",
      description = "Time to wait before an empty block (default: ${DEFAULT-VALUE}).")
  private long blockInterval = 150;

  @Option(
      names = "--seed",
      description = "Seed that chooses which validators are killed and when (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Mixin private final HomesOption homes = new HomesOption();

  @Override
  public Integer call() throws IOException {
    if (kills < 1 || validators < KillPlan.FEWEST_VALIDATORS || blockInterval < 1) {
      throw OperatorError.usage(
          "--kills and --block-interval-ms must be at least 1, and --validators at least 4.");
    }
    long chosen = seed.orElseGet(() -> System.nanoTime() & 0xFFFF_FFFFL);
    KillPlan plan = new KillPlan(kills, validators, chosen, blockInterval);
    RunDirectory directory = RunDirectory.create(homes.directory("adn-kill"));
    say("homes, logs and report: " + directory.path());
    KillVerdict counts = new KillVerdict();
    try (Interruption interruption = new Interruption()) {
      Outcome run =
          new ScenarioRunner(ChaosCatalog.builtIn(), counts, interruption, this::say)
              .run(plan.scenario(), Mode.REAL, directory);
      run.result().problems().forEach(this::say);
      say("repeat: " + plan.repeat());
      print(wantsJson() ? counts.json(run) : counts.text(run));
      return Outcome.exitCode(run.verdict());
    }
  }
}
