package org.alphadelta.cli.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.NodeApi;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.MachineAddress;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.health.MachineState;
import org.alphadelta.node.health.Verdict;
import org.alphadelta.operator.access.AdminAccess;
import org.alphadelta.operator.access.HomeFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn cluster status}: shows whether the validator signs, and the state of its machines. */
@Command(
    name = "status",
    description =
        "For a validator that runs on several machines, show whether it signs, and whether it survives the loss of each machine. "
            + "Exits with 3 unless both are certain, and with 5 if this machine's node does not answer.",
    footer = "  adn cluster status --home node1")
final class ClusterStatusCommand extends AdnCommand {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  @Mixin private final HomeOption home = new HomeOption();

  @Override
  protected int run() throws ConfigException, IOException {
    if (AdminAccess.hasOnlyTokenAccess(home.path(), shell())) {
      return printHealth(askNode());
    }
    NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
    config.requireOwnMachine();
    NodeApi.ClusterHealthJson health = askNode();
    if (!Json.mapList(health.machines(), NodeApi.MachineHealthJson::name)
        .equals(Json.mapList(config.machines(), MachineAddress::name))) {
      printNote("note: the configuration lists other machines. Restart this node to apply it.");
    }
    return printHealth(health);
  }

  private NodeApi.ClusterHealthJson askNode() throws IOException {
    try {
      return AdminAccess.adminClient(home.path(), shell())
          .get("/v1/admin/status", StatusJson.class, PATIENCE)
          .cluster()
          .orElseThrow(
              () ->
                  OperatorError.no(
                      "This node was started without adn.cluster.addresses. Restart it after 'adn cluster init'."));
    } catch (OperatorError failure) {
      if (failure.exitCode() != ExitCode.UNREACHABLE) {
        throw failure;
      }
      throw new OperatorError(
          ExitCode.UNREACHABLE,
          "It is unknown here whether the validator signs, so ask another machine. "
              + String.join(" ", failure.lines()));
    }
  }

  private int printHealth(NodeApi.ClusterHealthJson health) {
    Table table = new Table().row("MACHINE", "STATE", "CHAINS", "ALPHA HEIGHT", "SIGNS WITHOUT IT");
    for (NodeApi.MachineHealthJson one : health.machines()) {
      table.row(
          one.name() + (one.name().equals(health.machine()) ? " (this)" : ""),
          one.state(),
          one.pair().map(pair -> pair.network() + " g" + pair.generation()).orElse("-"),
          one.alphaHeight().map(String::valueOf).orElse("-"),
          one.survivesLoss().label());
    }
    List<String> lines = new ArrayList<>(List.of(health.sentence(), ""));
    lines.addAll(table.lines());
    for (NodeApi.MachineHealthJson one : health.machines()) {
      if (one.state().equals(MachineState.UNKNOWN.label())) {
        lines.addAll(
            List.of(
                "",
                "If "
                    + one.name()
                    + " is down, start it. If it runs, ask it, and compare adn.cluster.addresses. If it is gone for good, replace or remove it. See docs/runbooks/cluster.md#a-machine-is-not-ready"));
      }
    }
    for (String part : health.singlePointsOfFailure()) {
      lines.addAll(
          List.of(
              "", "The " + part + " is a single point of failure: without it, no machine signs."));
    }
    print(lines, health);
    return health.signs() == Verdict.YES && health.redundant() == Verdict.YES
        ? ExitCode.DONE
        : ExitCode.NO;
  }
}
