package org.alphadelta.testnet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.node.api.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code adn testnet stop}: stops the processes of the latest run, and no others. */
@Command(
    name = "stop",
    description = {
      "Stop the local network that was started last, or some of its processes.",
      "'adn testnet up' starts them again."
    },
    footer = {"  adn testnet stop", "  adn testnet stop --kill m1 etcd-m1"})
final class StopCommand extends AdnCommand {
  @Parameters(paramLabel = "NAME", description = "Node or etcd member to stop (default: all).")
  private List<String> names = List.of();

  @Option(names = "--kill", description = "Send SIGKILL in place of SIGTERM, to play a crash.")
  private boolean kills;

  @Mixin private final RunsOption where = new RunsOption();

  @Override
  protected int run() throws IOException {
    MissionDirectory latest = where.requireLatestRun();
    List<StartedProcess> alive = chooseNamed(latest.listLiveProcesses());
    List<ProcessHandle> handles = new ArrayList<>();
    alive.forEach(s -> s.findAlive().ifPresent(handles::add));
    if (kills) {
      handles.forEach(ProcessHandle::destroyForcibly);
    }
    List<ProcessHandle> killed = Processes.terminateOrKill(handles, Processes.PATIENCE);
    record Stopped(String name, @Json.Numeric long pid, boolean killed) {}
    record Report(String directory, List<Stopped> stopped) {}
    List<Stopped> stopped =
        Json.mapList(
            alive,
            p ->
                new Stopped(
                    p.name(), p.pid(), kills || killed.stream().anyMatch(h -> h.pid() == p.pid())));
    List<String> lines =
        Json.mapList(
            stopped,
            p ->
                "%s (process %s) %s"
                    .formatted(p.name(), p.pid(), p.killed() ? "was killed" : "stopped"));
    print(
        lines.isEmpty() ? List.of("No node was running.") : lines,
        new Report(latest.toString(), stopped));
    return ExitCode.DONE;
  }

  private List<StartedProcess> chooseNamed(List<StartedProcess> alive) {
    List<String> running = Json.mapList(alive, StartedProcess::name);
    for (String name : names) {
      if (!running.contains(name)) {
        throw OperatorError.usage(
            "No process '%s' is running. %s"
                .formatted(
                    name,
                    running.isEmpty()
                        ? "Start the network with 'adn testnet up'."
                        : "Choose among " + String.join(", ", running) + "."));
      }
    }
    return alive.stream().filter(one -> names.isEmpty() || names.contains(one.name())).toList();
  }
}
