package org.alphadelta.testnet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.ConfirmOption;
import org.alphadelta.cli.ShowsAddresses;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Ports;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.standin.HomeState;
import org.alphadelta.harness.standin.StandIns;
import org.alphadelta.node.api.json.GenesisApi.PairJson;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.recovery.SignerRecovery;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.StateClaim;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn testnet up}: creates a {@link LocalNetwork} if there is none, and starts its nodes.
 */
@Command(
    name = "up",
    description = {
      "Start a local network with funded accounts.",
      "It runs in the background until 'adn testnet stop'. The next 'adn testnet up' continues the same chains."
    },
    footer = {
      "  adn testnet up",
      "  adn testnet up --reset --validators 4",
      "  adn testnet up --reset --cluster",
      "  adn testnet up --from node1 --dir copy"
    })
@ShowsAddresses
final class UpCommand extends AdnCommand {
  /** Not a node's default, which a real node on this machine may need at its next start. */
  private static final int PORT = 4280;

  private static final int MAX_PORT = 65_535;

  /** The others go on without the cluster, which a recovery of its signing state needs. */
  private static final int VALIDATORS_WITH_CLUSTER = 4;

  /** The first start of a large copy loads all its accounts. */
  private static final Duration PATIENCE = Duration.ofMinutes(30);

  private static final Duration POLL = Duration.ofMillis(100);

  @Option(
      names = "--validators",
      paramLabel = "N",
      description =
          "Number of validators (default: 1, or " + VALIDATORS_WITH_CLUSTER + " with --cluster).")
  private Optional<Integer> validators = Optional.empty();

  @Option(
      names = "--cluster",
      description =
          "Run the last validator on three machines, each with a built-in signer and an etcd member. Needs the program etcd.")
  private boolean hasCluster;

  @Option(
      names = "--from",
      paramLabel = "HOME",
      description =
          "Copy the balances and parameters of this node's chains. The node may be running, and its home is only read.")
  private Optional<Path> from = Optional.empty();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "Public port of the first validator (default: " + PORT + ", or any if that is taken).")
  private Optional<Integer> port = Optional.empty();

  @Option(
      names = "--reset",
      description = "Delete the network, and create a new one with these options.")
  private boolean reset;

  @Mixin private final RunsOption where = new RunsOption();
  @Mixin private final ConfirmOption confirmation = new ConfirmOption();

  @Override
  protected int run() throws IOException {
    MissionDirectory run = MissionDirectory.local(where.base());
    requireValidOptions(run);
    try (LocalDirectory directory = LocalDirectory.createAndLock(run)) {
      Optional<LocalNetwork> existing = reset ? Optional.empty() : LocalNetwork.read(run);
      LocalNetwork local =
          existing.isPresent() ? existing.get() : deleteAndCreateNetwork(directory);
      local.describeLostHomes(run).forEach(shell()::printNote);
      if (local.cluster().isPresent()) {
        LocalCluster.startEtcd(run).forEach(shell()::printNote);
      }
      try (LiveNetwork network = LiveNetwork.open(run.root())) {
        requireOptionsMatchExisting(local, network);
        run.linkAsLatest(where.base());
        progress().showActivity("Starting");

        UpReport report =
            UpReport.of(run, local, existing.isEmpty(), start(network), network.members());
        network.leaveRunning();
        print(report.lines(where.formatOption()), report);
      }
    }
    return ExitCode.DONE;
  }

  private void requireValidOptions(MissionDirectory run) throws IOException {
    validators.ifPresent(StandIns::requireCount);
    if (hasCluster) {
      if (validators.equals(Optional.of(1))) {
        throw OperatorError.usage(
            "--cluster needs at least two validators. Give --validators 2, or more.");
      }
      LocalCluster.requireEtcd();
    }
    if (port.filter(chosen -> chosen < 1 || chosen > MAX_PORT).isPresent()) {
      throw OperatorError.usage("--port", port.get().toString(), "1 to " + MAX_PORT);
    }
    context().requireBuildSupports(NetworkId.DEVNET);
    where.requireNoOtherNetworkRunning(run);
    if (from.isPresent()) {
      from = Optional.of(HomeFiles.requireHome(from.get()).root().toRealPath());
      HomeState.requireNoPathOverlap(from.get(), run.root());
      HomeState.readCurrentGenesis(from.get()); // fails before a reset has deleted anything
    }
  }

  private LocalNetwork deleteAndCreateNetwork(LocalDirectory directory) throws IOException {
    if (Files.exists(directory.run().root().resolve(LocalNetwork.FILE))) {
      confirmation.warnAndConfirm(
          shell(), "This deletes the local network in " + directory.run() + ".");
    }
    progress().showActivity(from.isPresent() ? "Copying the balances" : "Creating the network");
    directory.stopNodes();
    int wanted = port.orElse(PORT);
    boolean isFree = Ports.isFree(wanted);
    if (!isFree && port.isPresent()) {
      throw new OperatorError(
          ExitCode.NOT_READY, "Port " + wanted + " is not available. Choose another --port.");
    } else if (!isFree) {
      shell().printNote("note: port " + PORT + " is taken, so this network gets another.");
    }
    directory.deleteNetwork();
    return LocalNetwork.create(
        directory.run(),
        validators.orElse(hasCluster ? VALIDATORS_WITH_CLUSTER : 1),
        isFree ? OptionalInt.of(wanted) : OptionalInt.empty(),
        from,
        hasCluster);
  }

  private void requireOptionsMatchExisting(LocalNetwork local, LiveNetwork network) {
    requireOptionsMatchExisting("--validators", validators, Optional.of(local.validators()));
    if (hasCluster && local.cluster().isEmpty()) {
      throw otherOptionsError("without --cluster");
    }
    requireOptionsMatchExisting("--from", from.map(Path::toString), local.from());
    requireOptionsMatchExisting(
        "--port", port, Optional.of(network.members().getFirst().restPort()));
  }

  private <T> void requireOptionsMatchExisting(
      String option, Optional<T> given, Optional<T> created) {
    if (given.isPresent() && !given.equals(created)) {
      throw otherOptionsError(
          created.map(value -> "with " + option + " " + value).orElse("without " + option));
    }
  }

  private OperatorError otherOptionsError(String created) {
    return OperatorError.usage(
        "The network in %s was created %s. Add --reset to replace it, or choose another --dir."
            .formatted(where.base(), created));
  }

  /** Starts the nodes that do not run, and returns the first one's chains once all serve theirs. */
  private static PairJson start(LiveNetwork network) {
    List<LiveMember> stopped =
        network.members().stream()
            .filter(node -> HomeLock.findHolder(new HomeLayout(node.home())).isEmpty())
            .toList();
    stopped.forEach(UpCommand::requireFreePorts);
    // A copy of the folder is a network of its own, whose keys protect nothing.
    stopped.stream()
        .map(node -> SignerHome.locate(node.home()).layout())
        .filter(home -> new StateClaim(new ReadOnlyDisk(), home).isCopy())
        .forEach(home -> SignerRecovery.adoptCopy(home.root(), warning -> {}));
    stopped.forEach(network::startLikeLauncher);
    for (LiveMember node : network.members()) {
      if (!Waiting.until(PATIENCE, POLL, () -> isServing(network, node))) {
        throw new OperatorError(
            ExitCode.UNREACHABLE,
            node.name() + " has not opened its chains. See " + network.log(node));
      }
    }
    return network.members().getFirst().node().get("/network/genesis/hash", PairJson.class);
  }

  /** Another node on the port would answer in this node's place. */
  private static void requireFreePorts(LiveMember node) {
    for (int port : List.of(node.restPort(), node.p2pPort())) {
      if (!Ports.isFree(port)) {
        throw new OperatorError(
            ExitCode.NOT_READY,
            "Port %s is taken. Stop the program that uses it, or change it in %s."
                .formatted(port, new HomeLayout(node.home()).config()));
      }
    }
  }

  private static boolean isServing(LiveNetwork network, LiveMember node) {
    if (network.exitCode(node).isPresent()) {
      throw new OperatorError(
          ExitCode.FAILURE,
          List.of(
              network.describeExit(node),
              "See " + network.log(node) + ", or start anew with --reset."));
    }
    return HomeLock.isHolderOnPort(new HomeLayout(node.home()), node.restPort())
        && Stream.of(ChainKind.values())
            .allMatch(kind -> node.ask("/network/" + kind + "/height/latest").isPresent());
  }
}
