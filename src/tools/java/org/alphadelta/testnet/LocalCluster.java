package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.harness.Terminal;
import org.alphadelta.node.api.json.Json;
import tools.jackson.databind.JsonNode;

/**
 * The clustered validator of {@code adn testnet up --cluster}. Each of its three hosts has a
 * machine with a built-in signer, such as {@code m1}, and an etcd member, such as {@code etcd-m1}.
 */
record LocalCluster(String validator) {
  static final List<String> MACHINES = List.of("m1", "m2", "m3");

  private static final List<String> MEMBERS = Json.mapList(MACHINES, LocalCluster::etcdOf);
  private static final int MAJORITY = 2;

  /** Fails with exit code 2 if etcd is not installed. */
  static void requireEtcd() {
    if (!EtcdCluster.isOnPath("etcd")) {
      throw OperatorError.usage(
          "A cluster needs the program etcd on the PATH. On Debian, run 'apt-get install etcd-server'.");
    }
  }

  static String etcdOf(String machine) {
    return "etcd-" + machine;
  }

  /** Turns a stopped validator into a cluster, with the commands of the guide. */
  static LocalCluster form(MissionDirectory run, LiveMember validator) throws IOException {

    Terminal terminal = openTerminal(run);
    int nearPort = validator.p2pPort();
    EtcdCluster.writeSettings(terminal, run.etcd(), MEMBERS, nearPort);
    startEtcd(run);
    Path first = Files.move(validator.home(), run.home(MACHINES.getFirst()));
    terminal.adn(
        "cluster init --home %s --machine %s --listen %s --etcd %s",
        first, MACHINES.getFirst(), "127.0.0.1:" + Ports.free(1, nearPort).getFirst(), run.etcd());
    for (int i = 1; i < MACHINES.size(); i++) {
      addMachine(terminal, run, MACHINES.get(i), MACHINES.subList(0, i), nearPort);
    }
    return new LocalCluster(validator.name());
  }

  private static void addMachine(
      Terminal terminal, MissionDirectory run, String machine, List<String> earlier, int nearPort) {
    List<Integer> ports = Ports.free(3, nearPort);
    String listen = "127.0.0.1:" + ports.get(0);
    JsonNode added =
        terminal.adn(
            "cluster add %s --home %s --out %s --listen %s --set %s --set %s",
            machine,
            run.home(earlier.getFirst()),
            run.home(machine),
            listen,
            "adn.p2p.port=" + ports.get(1),
            "adn.rest.port=" + ports.get(2));
    for (String other : earlier.subList(1, earlier.size())) {
      terminal.adn(
          "cluster add %s --home %s --listen %s --peer %s",
          machine, run.home(other), listen, added.path("peer").asString(""));
    }
  }

  /**
   * Starts the etcd members that do not run, and waits until each has a leader or has exited. Fails
   * without a majority.
   *
   * @return a warning for each member that could not start
   */
  static List<String> startEtcd(MissionDirectory run) throws IOException {
    requireEtcd();
    List<String> running = Json.mapList(run.listLiveProcesses(), StartedProcess::name);
    List<String> stopped = MEMBERS.stream().filter(name -> !running.contains(name)).toList();
    try (Processes processes =
        new Processes(
            run.processesFile(),
            OperatorCommands.withoutNodeVariables(System.getenv()),
            StartedProcess.read(run.processesFile()))) {
      EtcdCluster etcd =
          new EtcdCluster(
              openTerminal(run), processes, run.etcd(), MEMBERS, name -> logOf(run, name));
      stopped.forEach(name -> etcd.start(MEMBERS.indexOf(name)));
      Supplier<List<String>> exited =
          () -> stopped.stream().filter(name -> processes.pid(name).isEmpty()).toList();
      // A member that was started by hand works, although its second process exits.
      boolean allWork =
          etcd.awaitHealthy(() -> Math.max(MAJORITY, MEMBERS.size() - exited.get().size()));
      List<String> failed = allWork ? List.of() : exited.get();
      processes.leaveRunning();
      return Json.mapList(
          failed,
          name ->
              "warning: %s could not start. See %s, and docs/runbooks/cluster.md#a-member-is-lost"
                  .formatted(name, logOf(run, name)));
    }
  }

  private static Path logOf(MissionDirectory run, String member) {
    return run.root().resolve(member + ".log");
  }

  private static Terminal openTerminal(MissionDirectory run) throws IOException {
    return Terminal.open(run.root().resolve("commands.sh"), command -> {});
  }
}
