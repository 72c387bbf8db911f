package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Launch;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.StartedProcess;
import picocli.CommandLine;

/**
 * Validates the options of a test run before any file is created, and then creates the run's {@link
 * RunContext}.
 */
record Preparation(CliContext context, Function<CliContext, CommandLine> commands, Path base) {
  private static final LongSupplier NANOS = System::nanoTime;

  /**
   * Validates the options of a test run.
   *
   * @throws OperatorError with exit code 2 and all reasons if the options are invalid, or with exit
   *     code 11 if this build does not support the chosen networks
   */
  void refuse(Plan plan) throws IOException {
    List<String> lines = new ArrayList<>(plan.impossible());
    if (Files.exists(base) && !Files.isDirectory(base)) {
      lines.add("--dir: found a file at " + base + ", expected a directory or nothing");
    }
    List<String> running = running();
    if (!running.isEmpty()) {
      lines.add(
          base
              + ": a network is still running ("
              + String.join(", ", running)
              + "). Run 'adn testnet stop' first.");
    }
    if (!lines.isEmpty()) {
      throw new OperatorError(ExitCode.USAGE, lines);
    }
    requireBuild(plan.scenario());
  }

  private void requireBuild(Scenario scenario) {
    for (NetworkId network : List.of(scenario.source().network(), scenario.target().network())) {
      if (network != NetworkId.MAINNET && !context.runs(network)) {
        throw new OperatorError(
            ExitCode.WRONG_BUILD,
            "The "
                + context.build().kind()
                + " build cannot run "
                + network
                + ". It supports only "
                + context.build().kind().networks());
      }
    }
  }

  /**
   * Returns the names of the processes that the latest test run started and that are still running.
   */
  private List<String> running() throws IOException {
    Optional<RunDirectory> latest = RunDirectory.latest(base);
    return latest.isEmpty()
        ? List.of()
        : alive(latest.get()).stream().map(StartedProcess::name).toList();
  }

  /** Returns the live processes of a run. */
  static List<StartedProcess> alive(RunDirectory directory) throws IOException {
    return StartedProcess.read(directory.processes()).stream()
        .filter(s -> s.alive().isPresent())
        .toList();
  }

  RunContext runContext(Plan plan, LocalDateTime now) throws IOException {
    return runContext(plan, RunDirectory.create(base, now), NANOS);
  }

  /** Creates the context for a run in an existing directory. */
  RunContext runContext(Plan plan, RunDirectory directory, LongSupplier nanos) throws IOException {
    Launch launch = Launch.of(System.getProperties(), Runtime.version().feature());
    RunLog runLog = new RunLog(context.shell(), nanos);
    Script script = Script.create(directory.commands(), launch.launcher());
    CommandRunner runner = new CommandRunner(context, commands, runLog, script);
    Processes processes =
        new Processes(
            directory.processes(),
            OperatorCommands.environment(context.shell().environment()),
            alive(directory));
    return new RunContext(
        plan,
        directory,
        launch,
        processes,
        runner,
        runLog,
        new Random(plan.seed()),
        nanos,
        new Archives());
  }
}
