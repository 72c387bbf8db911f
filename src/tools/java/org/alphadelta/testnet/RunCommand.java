package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn testnet run}: runs the whole scenario. Exits with code 0 if every check passes, and
 * with 3 otherwise.
 */
@Command(
    name = "run",
    description = "Start a local network, take it through an upgrade, and check every step.",
    footer = {
      "  adn testnet run",
      "  adn testnet run --until votes --keep",
      "  adn testnet run --from devnet",
      "  adn testnet run --to mainnet",
      "  adn testnet run --stay 2",
      "  adn testnet run --validators 11 --stay 4 --one-short",
      "  adn testnet run --late",
      "  adn testnet run --cluster",
      "  adn testnet run --remote-signer",
      "  adn testnet run --change-validators",
      "  adn testnet run --change-validators --from mainnet",
      "  adn testnet run --seed 7 -o json"
    })
final class RunCommand extends AdnCommand {
  private final CliContext context;
  private final Function<CliContext, CommandLine> commands;

  @Option(
      names = "--until",
      paramLabel = "STEP",
      description =
          "Stop after this step: agreement (the validators finalize blocks), transfer, "
              + "votes (on the upgrade), split (the Yes voters leave the old chains), swap "
              + "(they start the new chains) or joiner (a new node joins) (default: run all "
              + "steps).")
  private Optional<ScenarioStep> until = Optional.empty();

  @Mixin private final Scenario scenario = new Scenario();

  @Option(
      names = "--keep",
      description = "Leave the network running. Stop it with 'adn testnet stop'.")
  private boolean keep;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "Seed for random choices, to repeat an earlier run (default: random).")
  private Optional<Long> seed = Optional.empty();

  @Mixin private final RunsOption where = new RunsOption();

  @Option(
      names = "--max-resident-mb",
      paramLabel = "MB",
      description = "Resident memory limit for each validator (default: ${DEFAULT-VALUE}).")
  private long maxResidentMib = 400;

  @Option(
      names = "--max-seconds",
      paramLabel = "SECONDS",
      description =
          "Fail if the run takes longer than this; 0 means no limit (default: "
              + "${DEFAULT-VALUE}).")
  private long maxSeconds;

  @Mixin private final ChainParameterFlags numbers = new ChainParameterFlags();

  RunCommand(CliContext context, Function<CliContext, CommandLine> commands) {
    super(context.shell());
    this.context = context;
    this.commands = commands;
  }

  @Override
  protected int run() throws IOException {
    long chosen = seed.orElseGet(() -> context.shell().random().nextLong() >>> 1);
    Plan plan = new Plan(until, scenario, keep, chosen, numbers, maxResidentMib, maxSeconds);
    Preparation preparation = new Preparation(context, commands, where.base());
    preparation.refuse(plan);
    RunContext run = preparation.runContext(plan, LocalDateTime.now(ZoneId.systemDefault()));
    run.runLog().step("seed", chosen + "; homes, logs and results are in " + run.directory());
    Thread hook = new Thread(run.processes()::stopAll, "adn-testnet-end");
    Runtime.getRuntime().addShutdownHook(hook);
    Summary summary = ended(run, hook);
    Files.writeString(run.directory().summary(), summary.json().toPrettyString() + "\n");
    print(summary.text().lines().toList(), summary.json());
    if (keep) {
      summary.console().ifPresent(address -> shell().say("Web console: " + address));
      shell()
          .say(
              "The network is still running in "
                  + run.directory()
                  + ". To stop it, run: adn testnet stop"
                  + directoryOption());
    }
    return summary.passed() ? ExitCode.DONE : ExitCode.NO;
  }

  /**
   * Runs the scenario. Then stops the nodes, unless {@code --keep} asks to leave them running, and
   * removes the JVM shutdown hook.
   */
  private Summary ended(RunContext run, Thread hook) throws IOException {
    boolean finished = false;
    try {
      Summary summary = new Mission(run).run();
      finished = true;
      return summary;
    } finally {
      if (finished && keep) {
        run.processes().leaveRunning();
      }
      run.processes().close();
      removeHook(hook);
    }
  }

  private static void removeHook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      // The JVM is shutting down already, and the hook runs.
    }
  }

  private String directoryOption() {
    return where.base().equals(Path.of(TestnetCommand.DIRECTORY)) ? "" : " --dir " + where.base();
  }
}
