package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.supervisor.NetworkRun;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.node.api.json.Json;
import picocli.CommandLine.Option;

/** The {@code --dir} option, which names the directory that holds the files of all test runs. */
final class RunsOption {
  @Option(
      names = "--dir",
      paramLabel = "DIR",
      description =
          "Directory that holds the local network and the runs (default: " + "${DEFAULT-VALUE}).")
  private Path base = Path.of(TestnetCommand.DIRECTORY);

  Path base() {
    return base;
  }

  /** Returns the latest run, or throws a usage error. */
  MissionDirectory requireLatestRun() throws IOException {
    return MissionDirectory.findLatest(base)
        .orElseThrow(
            () ->
                OperatorError.usage(
                    "There is no run in " + base + ". Start one with 'adn testnet up'."));
  }

  /**
   * Creates the directory of a new run.
   *
   * @throws OperatorError with exit code 2 and all reasons if the run is impossible, or with exit
   *     code 11 if this build does not support its networks
   */
  MissionDirectory createRunDirectory(Plan plan, CliContext context) throws IOException {
    List<String> lines = new ArrayList<>(plan.listOptionErrors());

    lines.addAll(listReasonsDirectoryUnusable(Optional.empty()));
    requireNoErrors(lines);
    for (NetworkId network : plan.networks()) {
      if (network != NetworkId.MAINNET && !context.canRun(network)) {
        throw new OperatorError(
            ExitCode.WRONG_BUILD,
            "The %s build cannot run %s. It supports only %s"
                .formatted(
                    context.build().kind(), network, context.build().kind().describeNetworks()));
      }
    }
    requireNoErrors(NetworkRun.missingPrerequisites(plan.scenario()));
    return MissionDirectory.create(base, LocalDateTime.now(ZoneId.systemDefault()));
  }

  /**
   * Fails with exit code 2 if another network runs here, which {@code stop} would no longer find.
   */
  void requireNoOtherNetworkRunning(MissionDirectory run) throws IOException {
    requireNoErrors(listReasonsDirectoryUnusable(Optional.of(run)));
  }

  private List<String> listReasonsDirectoryUnusable(Optional<MissionDirectory> own)
      throws IOException {
    if (Files.exists(base) && !Files.isDirectory(base)) {
      return List.of("--dir: found a file at " + base + ", expected a directory or nothing");
    }
    Optional<MissionDirectory> latest = MissionDirectory.findLatest(base);
    List<StartedProcess> alive =
        latest.isEmpty() || latest.equals(own) ? List.of() : latest.get().listLiveProcesses();
    return alive.isEmpty()
        ? List.of()
        : List.of(
            "%s: a network is still running (%s). Run 'adn testnet stop%s' first."
                .formatted(
                    base,
                    String.join(", ", Json.mapList(alive, StartedProcess::name)),
                    formatOption()));
  }

  /** Returns this option as the end of a command line, or "" if it has its default. */
  String formatOption() {
    return base.equals(Path.of(TestnetCommand.DIRECTORY))
        ? ""
        : " --dir " + ShellWord.quote(base.toString());
  }

  private static void requireNoErrors(List<String> lines) {
    if (!lines.isEmpty()) {
      throw new OperatorError(ExitCode.USAGE, lines);
    }
  }
}
