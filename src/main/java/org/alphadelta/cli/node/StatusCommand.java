package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.JsonShape;
import org.alphadelta.cli.NodeOption;
import org.alphadelta.cli.OutputFormat;
import org.alphadelta.cli.Table;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.node.api.json.NodeApi.ConditionJson;
import org.alphadelta.node.api.json.NodeApi.StatusJson;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.health.Assessment;
import org.alphadelta.node.health.MachineGauges;
import org.alphadelta.node.health.MachineRules;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.NameLookup;
import org.alphadelta.operator.client.AdminFile;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.RunningHandover;
import org.alphadelta.operator.client.Watch;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code adn status}: shows a summary of one node. For a stopped node, it reads the node's files
 * without changing them.
 */
@Command(
    name = "status",
    description =
        "Show the status of a node: what is wrong and what to do, its chains, peers and upgrades. "
            + "Exits with 3 if its health is critical, with 4 if the node runs no chains yet, and with 5 if it is stopped or does not answer.",
    footer = {"  adn status --home node1", "  adn status --node http://127.0.0.1:4180 --watch"})
public final class StatusCommand extends AdnCommand {

  @Mixin private final NodeOption nodeOption = new NodeOption();

  @Option(
      names = "--watch",
      description =
          "Print the status whenever it changes, until interrupted or until the node stops.")
  private boolean watch;

  @Override
  protected int run() throws IOException, ConfigException, InterruptedException {
    Optional<Path> home = nodeOption.readableHome(shell());
    if (home.isPresent() && !isRunning(home.get())) {
      return printStoppedStatus(HomeFiles.requireHome(home.get()));
    }
    NodeHttpClient node = nodeOption.adminOrPublicClient(shell());
    home.ifPresent(own -> setNameSource(() -> NameLookup.askNodeOrReadHome(new HomeLayout(own))));
    String path = nodeOption.home().isPresent() ? "/v1/admin/status" : "/v1/node/status";
    AtomicBoolean first = new AtomicBoolean(true);
    StatusJson last =
        Watch.pollAndPrintChanges(
            status -> !watch,
            () -> node.get(path, StatusJson.class),
            StatusText::of,
            status -> {
              if (!first.getAndSet(false) && format() == OutputFormat.TEXT) {
                shell().out().println();
              }
              print(
                  StatusText.of(status),
                  format() == OutputFormat.JSON
                      ? JsonShape.mergeWithNullDefaults(
                          StatusJson.class, status, homeJsonFields(home.map(HomeLayout::new)))
                      : status);
            });
    return exitCodeOf(last);
  }

  private static int exitCodeOf(StatusJson status) {
    if (status.health().filter(one -> one.level() == Assessment.HealthLevel.CRITICAL).isPresent()
        || status.conditions().stream()
            .anyMatch(one -> one.severity().equals(Severity.CRITICAL.label()))) {
      return ExitCode.NO;
    }
    return status.chains().isEmpty() ? ExitCode.CANNOT_TELL : ExitCode.DONE;
  }

  /** Returns the keys that only a home can fill: its path, and the directory of its chains. */
  private static Record homeJsonFields(Optional<HomeLayout> home) {
    record HomeKeys(Optional<String> home, Optional<String> pair) {}
    return new HomeKeys(
        home.map(HomeLayout::toString), home.flatMap(StatusCommand::readPairDirectory));
  }

  private static Optional<String> readPairDirectory(HomeLayout home) {
    return new ChainPointer(new FileDisk(), home).readIfIntact().map(GenesisPairId::directory);
  }

  private static boolean isRunning(Path home) throws IOException {
    return AdminFile.readIfRunning(HomeFiles.requireHome(home)).isPresent();
  }

  private int printStoppedStatus(HomeLayout home) throws ConfigException {
    NodeConfig config = HomeFiles.loadConfig(home, context());
    Optional<HomeLock.InUse> use = HomeLock.findHolder(home);
    Optional<GenesisPairId> pair = new ChainPointer(new FileDisk(), home).read();
    NetworkId network = pair.map(GenesisPairId::network).orElse(config.network());
    boolean isHandingOver = RunningHandover.isUnderWay(home);
    String otherwise = use.isPresent() ? "starting or offline work" : "stopped";
    String phase = isHandingOver ? "handing over to mainnet" : otherwise;
    List<ConditionJson> conditions = detectLowDiskSpace(home, config, network);
    record Report(NetworkId network, String phase, List<ConditionJson> conditions) {}
    Table table =
        StatusText.tabulateConditions(conditions)
            .row("home", home)
            .row("network", network)
            .row("phase", phase)
            .row(
                "chains",
                pair.map(GenesisPairId::toString).orElseGet(() -> describeMissingChains(home)));
    if (use.isEmpty() && !isHandingOver && !context().canRun(network)) {
      table.row(
          "next",
          lenientFormat(
              "This build does not run %s. Start the node with 'ADN_BUILD=%s adn start --home %s'.",
              network,
              Stream.of(BuildInfo.Kind.values())
                  .filter(kind -> kind.canRun(network))
                  .findFirst()
                  .orElseThrow(),
              ShellWord.quote(home)));
    }
    print(
        table,
        JsonShape.mergeWithNullDefaults(
            StatusJson.class,
            new Report(network, phase, conditions),
            homeJsonFields(Optional.of(home))));
    return ExitCode.UNREACHABLE;
  }

  private static String describeMissingChains(HomeLayout home) {
    return Files.exists(home.genesisCache())
        ? "none yet; 'adn start' opens them from the stored genesis"
        : "none yet";
  }

  /** Checks the disks of a stopped node, because a full one may be why it has stopped. */
  private static List<ConditionJson> detectLowDiskSpace(
      HomeLayout home, NodeConfig config, NetworkId network) {
    int warnBelowMib = config.settings().get(ConfigKeys.DISK_WARN);
    long now = InstantSource.system().millis();
    return MachineGauges.measureVolumes(home, FreeSpaceCheck.of(home, warnBelowMib)).stream()
        .flatMap(volume -> MachineRules.detectLowDisk(volume, false, now).stream())
        .map(found -> ConditionJson.of(network, found))
        .toList();
  }
}
