package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Processes;
import org.alphadelta.harness.StartedProcess;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn testnet join}: adds a non-validator node to a running test network. The new node gets
 * only one peer address and the pin file, which lists the governors to trust.
 */
@Command(
    name = "join",
    description =
        "Add an observer (a node that follows the chains but never signs) to a network "
            + "that 'adn testnet up' or 'run --keep' left running.",
    footer = {"  adn testnet join", "  adn testnet join --name v8"})
final class JoinCommand extends AdnCommand {

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,19}");
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  @Mixin private final RunsOption where = new RunsOption();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the new node, its home and its log (default: ${DEFAULT-VALUE}).")
  private String name = "v7";

  JoinCommand(CliContext context) {
    super(context.shell());
  }

  @Override
  protected int run() throws IOException {
    MissionDirectory directory = where.latest();
    if (!NAME.matcher(name).matches() || Files.exists(directory.home(name))) {
      throw OperatorError.usage(
          "--name", "'" + name + "'", "an unused name of lower-case letters, digits and hyphens");
    }

    try {
      return join(directory, contact(directory));
    } catch (MissionFailed failure) {
      throw new OperatorError(ExitCode.FAILURE, String.valueOf(failure.getMessage()));
    }
  }

  /** A running node, with the pair that it runs and the pin file of that pair. */
  private record Contact(LiveMember node, GenesisPairId pair, Path pins) {}

  private int join(MissionDirectory directory, Contact contact) throws IOException {
    GenesisPairId pair = contact.pair();
    Generation generation = new Generation(pair.network(), pair.generation());
    RunLog log = new RunLog(shell());
    log.step(
        "join",
        "%s joins %s with only the pin file and the address of %s"
            .formatted(name, generation, contact.node().name()));
    Terminal terminal = Terminal.open(directory.commands(), log::command);
    List<Integer> ports = Ports.free(2, (int) ProcessHandle.current().pid());
    terminal
        .setup()
        .init(
            directory.home(name),
            pair.network(),
            HomeSetup.loopback(ports.getFirst()),
            ports.getLast(),
            List.of(contact.node().p2pPort()),
            List.of("--observer", "--pins", contact.pins().toString()));
    LiveMember joiner = LiveMember.in(directory.home(name));
    long alpha = new ChainProbe(contact.node().node(), pair.chain(ChainKind.ALPHA)).height();
    long delta = new ChainProbe(contact.node().node(), pair.chain(ChainKind.DELTA)).height();

    Processes processes =
        new Processes(
            directory.processes(),
            OperatorCommands.environment(shell().environment()),
            directory.alive());
    Process process =
        terminal
            .on(pair.network())
            .start(processes, name, directory.log(name), "start --home %s", joiner.home());
    processes.leaveRunning();
    if (!Waiting.until(
            PATIENCE,
            () ->
                !process.isAlive()
                    || (joiner.height(ChainKind.ALPHA) >= alpha
                        && joiner.height(ChainKind.DELTA) >= delta))
        || !process.isAlive()) {
      throw new MissionFailed("join", name + " has not synced. See " + directory.log(name));
    }
    record Joined(
        String name,
        String home,
        String rest,
        NetworkId network,
        int generation,
        long alpha,
        long delta) {}
    String rest = joiner.node().toString();
    print(
        "%s has synced %s to Alpha height %s and Delta height %s. REST API and web console: %s"
            .formatted(name, generation, alpha, delta, rest),
        new Joined(
            name, joiner.home().toString(), rest, pair.network(), pair.generation(), alpha, delta));
    return ExitCode.DONE;
  }

  /** Returns a running node, of the new chains if there is one. */
  private static Contact contact(MissionDirectory directory) throws IOException {
    List<LiveMember> nodes =
        directory.alive().stream()
            .map(StartedProcess::name)
            .filter(node -> Files.isDirectory(directory.home(node)))
            .map(node -> LiveMember.in(directory.home(node)))
            .toList();
    for (Path pins : List.of(directory.pins(1), directory.pins(0))) {
      String pinned = MissionDirectory.json(pins).at("/genesis/alpha").asText();
      for (LiveMember node : nodes) {
        Optional<PairJson> pair = node.ask("/network/genesis/hash", PairJson.class);
        if (pair.isPresent() && (directory.isLocal() || pair.get().alpha().hex().equals(pinned))) {
          return new Contact(node, pair.get().id(), pins);
        }
      }
    }
    throw new OperatorError(
        ExitCode.UNREACHABLE,
        "No node in " + directory + " responds. Start a network with 'adn testnet up'.");
  }
}
