package org.alphadelta.testnet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.node.api.json.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn testnet stop}: stops the processes of the latest run, and no others. */
@Command(
    name = "stop",
    description = "Stop the local network that was started last.",
    footer = "  adn testnet stop")
final class StopCommand extends AdnCommand {
  @Mixin private final RunsOption where = new RunsOption();

  @Override
  protected int run() throws IOException {
    MissionDirectory latest = where.requireLatestRun();
    List<StartedProcess> alive = latest.listLiveProcesses();
    List<ProcessHandle> handles = new ArrayList<>();
    alive.forEach(s -> s.findAlive().ifPresent(handles::add));
    List<ProcessHandle> killed = Processes.terminateOrKill(handles, Processes.PATIENCE);
    record Stopped(String name, @Json.Numeric long pid, boolean killed) {}
    record Report(String directory, List<Stopped> stopped) {}
    List<Stopped> stopped =
        Json.mapList(
            alive,
            p -> new Stopped(p.name(), p.pid(), killed.stream().anyMatch(h -> h.pid() == p.pid())));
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
}
