package org.alphadelta.testnet;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.alphadelta.api.json.GenesisApi.PairJson;
import org.alphadelta.api.json.Json;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.Generation;
import org.alphadelta.harness.MissionFailed;
import org.alphadelta.harness.Participant;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.StartedProcess;
import picocli.CommandLine;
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
            + "that 'adn testnet run --keep' left running.",
    footer = {"  adn testnet join", "  adn testnet join --name v8"})
final class JoinCommand extends AdnCommand {
  private static final String STEP = "join";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,19}");
  private static final int PORTS = 2;

  private final CliContext context;
  private final Function<CliContext, CommandLine> commands;

  @Mixin private final RunsOption where = new RunsOption();

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of the new node, its home and its log (default: ${DEFAULT-VALUE}).")
  private String name = "v7";

  JoinCommand(CliContext context, Function<CliContext, CommandLine> commands) {
    super(context.shell());
    this.context = context;
    this.commands = commands;
  }

  @Override
  protected int run() throws IOException {
    RunDirectory directory =
        RunDirectory.latest(where.base())
            .orElseThrow(
                () ->
                    OperatorError.usage(
                        "There is no run in "
                            + where.base()
                            + ". Start one with 'adn testnet run --keep'."));
    if (!NAME.matcher(name).matches() || Files.exists(directory.home(name))) {
      throw OperatorError.usage(
          "--name", "'" + name + "'", "an unused name of lower-case letters, digits and hyphens");
    }
    Participant contact = contact(directory, Preparation.alive(directory));
    try {
      return join(directory, contact);
    } catch (MissionFailed failure) {
      throw new OperatorError(ExitCode.FAILURE, String.valueOf(failure.getMessage()));
    }
  }

  private int join(RunDirectory directory, Participant contact) throws IOException {
    Plan plan = Plan.withoutRun(new ChainParameterFlags());
    RunContext run =
        new Preparation(context, commands, where.base())
            .runContext(plan, directory, System::nanoTime);
    PairJson pair = contact.pair();
    Generation generation = new Generation(pair.network(), pair.generation());
    run.begin(
        STEP,
        name
            + " joins "
            + generation
            + " with only the pin file and the address of "
            + contact.name());
    List<Integer> ports = Ports.free(PORTS, (int) ProcessHandle.current().pid());
    Participant joiner =
        Bootstrap.home(
            run,
            generation.network(),
            name,
            Optional.empty(),
            new InetSocketAddress(
                entry(directory, contact.name()).orElseThrow().p2pHost(), ports.get(0)),
            ports.get(1),
            List.of(contact.p2pPort()),
            List.of("--observer"));
    Bootstrap.pin(run, joiner, directory.pins(generation));
    run.start(joiner, false);
    Watch watch = run.watch(List.of(contact, joiner));
    StatusPoll target = watch.now();
    long alpha = target.height(contact.name(), generation, ChainKind.ALPHA);
    long delta = target.height(contact.name(), generation, ChainKind.DELTA);
    watch.untilTrue(
        STEP,
        "Alpha " + alpha + " and Delta " + delta + " on " + name,
        round -> round.reached(List.of(joiner), generation, alpha, delta));
    run.processes().leaveRunning();
    record Joined(
        String name,
        String home,
        String rest,
        NetworkId network,
        int generation,
        long alpha,
        long delta) {}
    print(
        "%s has synced %s to Alpha height %s and Delta height %s. REST API and web console: %s"
            .formatted(name, generation, alpha, delta, joiner.rest()),
        new Joined(
            name,
            joiner.home().toString(),
            joiner.rest(),
            pair.network(),
            pair.generation(),
            alpha,
            delta));
    return ExitCode.DONE;
  }

  /**
   * Returns a running node to which a new node can connect. Nodes that moved to the new chains in
   * the upgrade are preferred.
   */
  private static Participant contact(RunDirectory directory, List<StartedProcess> running)
      throws IOException {
    for (boolean stays : List.of(false, true)) {
      for (StartedProcess process : running) {
        String name = process.name();
        Optional<Participant> node =
            entry(directory, name)
                .filter(e -> e.stays() == stays)
                .map(
                    e ->
                        Participant.of(
                            name,
                            NetworkId.TESTNET,
                            Optional.empty(),
                            directory.home(name),
                            e.p2pPort(),
                            e.restPort(),
                            e.address()))
                .filter(p -> p.status().isPresent());
        if (node.isPresent()) {
          return node.get();
        }
      }
    }
    throw new OperatorError(
        ExitCode.UNREACHABLE,
        "No node in " + directory + " responds. Start a network with 'adn testnet run --keep'.");
  }

  private static Optional<Bootstrap.NodeEntry> entry(RunDirectory directory, String name)
      throws IOException {
    return Optional.ofNullable(Json.parse(Files.readString(directory.network())).get(name))
        .map(json -> Json.read(json, Bootstrap.NodeEntry.class));
  }
}
