package org.alphadelta.testnet;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.genesis.FewGovernors;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.MissionFailed;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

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
  private final Function<CliContext, CommandLine> commands;

  @Mixin private final RunsOption where = new RunsOption();

  @Mixin private final ChainParameterFlags numbers = new ChainParameterFlags();

  InitNetworkCommand(CliContext context, Function<CliContext, CommandLine> commands) {
    super(context.shell());
    this.context = context;
    this.commands = commands;
  }

  @Override
  protected int run() throws IOException {
    Plan plan = Plan.withoutRun(numbers);
    Preparation preparation = new Preparation(context, commands, where.base());
    preparation.refuse(plan);
    RunContext run = preparation.runContext(plan, LocalDateTime.now(ZoneId.systemDefault()));
    BootstrappedNetwork network;
    try {
      network = new Bootstrap(run).run();
    } catch (MissionFailed failure) {
      shell().say("adn: " + failure.getMessage());
      return ExitCode.FAILURE;
    }
    FewGovernors.note(network.validators().with(0, Role.GOVERNOR).size()).ifPresent(shell()::say);
    List<String> lines = new ArrayList<>(List.of("Start each validator in its own terminal:"));
    network.founders().forEach(node -> lines.add("  adn start --home " + node.home()));
    record Home(String name, String home, String rest) {}
    record Created(String directory, List<Home> homes) {}
    List<Home> homes =
        Json.list(network.founders(), n -> new Home(n.name(), n.home().toString(), n.rest()));
    print(lines, new Created(run.directory().toString(), homes));
    return ExitCode.DONE;
  }
}
