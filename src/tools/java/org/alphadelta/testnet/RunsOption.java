package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.real.RealRun;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.StartedProcess;
import picocli.CommandLine.Option;

/** The {@code --dir} option, which names the directory that holds the files of all test runs. */
final class RunsOption {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Directory that holds the files of each 'adn testnet' run (default: "
              + "${DEFAULT-VALUE}).")
  private Path base = Path.of(TestnetCommand.DIRECTORY);

  Path base() {
    return base;
  }

  /** Returns the latest run, or throws a usage error. */
  RunDirectory latest() throws IOException {
    return RunDirectory.latest(base)
        .orElseThrow(
            () ->
                OperatorError.usage(
                    "There is no run in " + base + ". Start one with 'adn testnet run --keep'."));
  }

  /**
   * Creates the directory of a new run.
   *
   * @throws OperatorError with exit code 2 and all reasons if the run is impossible, or with exit
   *     code 11 if this build does not support its networks
   */
  RunDirectory create(Plan plan, List<String> mistakes, CliContext context) throws IOException {
    List<String> lines = new ArrayList<>(plan.impossible());
    lines.addAll(mistakes);
    if (Files.exists(base) && !Files.isDirectory(base)) {
      lines.add("--dir: found a file at " + base + ", expected a directory or nothing");
    }
    List<StartedProcess> alive = RunDirectory.latest(base).isEmpty() ? List.of() : latest().alive();
    if (!alive.isEmpty()) {
      lines.add(
          "%s: a network is still running (%s). Run 'adn testnet stop' first."
              .formatted(base, String.join(", ", Json.list(alive, StartedProcess::name))));
    }
    refuse(lines);
    for (NetworkId network : List.of(plan.flags().from, plan.flags().to)) {
      if (network != NetworkId.MAINNET && !context.runs(network)) {
        throw new OperatorError(
            ExitCode.WRONG_BUILD,
            "The %s build cannot run %s. It supports only %s"
                .formatted(context.build().kind(), network, context.build().kind().networks()));
      }
    }
    refuse(RealRun.lacks(plan.scenario()));
    return RunDirectory.create(base, LocalDateTime.now(ZoneId.systemDefault()));
  }

  private static void refuse(List<String> lines) {
    if (!lines.isEmpty()) {
      throw new OperatorError(ExitCode.USAGE, lines);
    }
  }
}
