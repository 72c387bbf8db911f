package org.alphadelta.testnet;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.api.json.Json;
import org.alphadelta.chaos.history.History;
import org.alphadelta.chaos.real.Narrator;
import org.alphadelta.chaos.real.RealRun;
import org.alphadelta.chaos.real.Scene;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.genesis.FewGovernors;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn testnet init}: creates the keys, node directories and genesis of a local network,
 * without starting a node.
 */
@Command(
    name = "init",
    description =
        "Create the keys, home directories and genesis of a local network without "
            + "starting it.",
    footer = {"  adn testnet init", "  adn testnet init --block-interval-ms 1000"})
final class InitNetworkCommand extends AdnCommand {
  private final CliContext context;

  @Option(
      names = "--from",
      paramLabel = "NETWORK",
      description = "Network to create: testnet or devnet (default: ${DEFAULT-VALUE}).")
  private NetworkId network = NetworkId.TESTNET;

  @Mixin private final RunsOption where = new RunsOption();

  @Mixin private final ChainParameterFlags numbers = new ChainParameterFlags();

  InitNetworkCommand(CliContext context) {
    super(context.shell());
    this.context = context;
  }

  @Override
  protected int run() throws IOException {
    MissionFlags flags = new MissionFlags();
    flags.from = network;
    flags.to = network;
    Plan plan = new Plan(flags, numbers, Optional.empty());
    RunDirectory directory = where.create(plan, List.of(), context);
    Scenario scenario = plan.scenario();
    Founding founding = new Founding(plan, directory, new RunLog(shell()), new ArrayList<>());
    RealRun.run(
        scenario,
        new History(),
        new RealRun.Options(directory.root(), List.of(), () -> false, line -> {}, founding));

    FewGovernors.note(scenario.network().governors().size()).ifPresent(shell()::say);
    List<String> lines = new ArrayList<>(List.of("Start each validator in its own terminal:"));
    founding.nodes().forEach(node -> lines.add("  adn start --home " + node.home()));
    record Home(String name, String home, String rest) {}
    record Created(String directory, List<Home> homes) {}
    List<Home> homes =
        Json.list(
            founding.nodes(), n -> new Home(n.name(), n.home().toString(), n.node().toString()));
    print(lines, new Created(directory.toString(), homes));
    return ExitCode.DONE;
  }

  /** Ends the mission before its first node starts, and collects the founders. */
  private record Founding(Plan plan, RunDirectory directory, RunLog log, List<LiveMember> nodes)
      implements Narrator {
    @Override
    public Extent extent() {
      return Extent.HOMES;
    }

    @Override
    public void typed(String command) {
      log.command(command);
    }

    @Override
    public void prepared(Scene scene) {
      scene.listSuccessor(directory.genesis(1), plan.upgrade().orElseThrow());
      scene.stage().running().forEach(name -> nodes.add(scene.node(name)));
    }
  }
}
