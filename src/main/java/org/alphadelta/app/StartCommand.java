package org.alphadelta.app;

import static com.google.common.base.Strings.lenientFormat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Quantities;
import org.alphadelta.core.ShellWord;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.log.LogAppender;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.http.HttpServer;
import org.alphadelta.node.config.BuildInfo;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.node.config.Launcher;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.NodeConfig.NodeRole;
import org.alphadelta.node.home.HomePins;
import org.alphadelta.node.home.MainnetHandover;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.RestartRule;
import org.alphadelta.operator.access.ScratchFolder;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.signing.SigningHold;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The command {@code adn start}, which runs a node until it is stopped. Before the node starts, the
 * command locks the home directory. It also checks the configuration, the keys, the pin file (the
 * list of validators trusted to vouch for the genesis), and that this build can run the network.
 */
@Command(
    name = "start",
    description = {
      "Run a node until it is stopped, or check whether it can start.",
      "Unless ADN_BUILD is set, it goes on through an upgrade to mainnet, and then also runs the archive."
    },
    footer = {
      "  adn start --home node1",
      "  adn start --check --home node1",
      "  adn start --archive --home node1/archive"
    })
final class StartCommand extends AdnCommand {
  private static final String AS_MAINNET = "--as-mainnet";

  private final Disk disk;
  private final NodeWiring wiring;

  @Mixin private final HomeOption home = new HomeOption();

  @Option(
      names = "--archive",
      description =
          "Run as an archive node, which serves the stored chains read-only. It needs no "
              + "keys and signs nothing.")
  private boolean archive;

  @Option(
      names = "--wait-for-space",
      description =
          "If the disk is full, wait until it has space instead of exiting with 12. "
              + "Meanwhile, /metrics reports the full disk.")
  private boolean waitForSpace;

  @Option(
      names = "--check",
      description =
          "Only check the installation, the configuration, the keys and the pin file. This "
              + "locks, writes and signs nothing, so the node may be running.")
  private boolean check;

  @Option(
      names = "--after-handover",
      description =
          "With --check, check the start that follows an upgrade of this home to mainnet. "
              + "'adn upgrade preflight' does that for you.")
  private boolean afterHandover;

  @Option(names = ArchiveKeeper.END_WITH_INPUT, hidden = true)
  private boolean endsWithInput;

  /** Only the launcher reads it. With it, no second handover can follow from the first. */
  @SuppressWarnings("UnusedVariable")
  @Option(names = AS_MAINNET, hidden = true)
  private boolean asMainnet;

  StartCommand(NodeWiring wiring) {
    this.disk = wiring.disk();
    this.wiring = wiring;
  }

  @Override
  protected int run() throws Exception {
    try {
      return start();
    } catch (Exception failure) {
      if (failure instanceof OperatorError end && end.exitCode() == ExitCode.OTHER_BUILD) {
        throw continueAsMainnet(end.lines().getFirst());
      }
      throw check
          ? RestartRule.findLateFile(failure).map(Exception.class::cast).orElse(failure)
          : RestartRule.applyTo(failure, new HomeLayout(home.path()));
    }
  }

  /** Becomes the mainnet build, or else returns the error that tells the operator to start it. */
  private OperatorError continueAsMainnet(String reason) {
    Optional<Launcher> launcher = Launcher.ofProcessIfItChose();
    if (launcher.isPresent()) {
      ProcessLog.logExitAndFlush(ExitCode.OTHER_BUILD, reason + ". The mainnet build continues.");
      List<String> command =
          new ArrayList<>(
              List.of(
                  launcher.get().script().toString(),
                  "start",
                  AS_MAINNET,
                  "--home=" + home.path()));
      if (waitForSpace) {
        command.add("--wait-for-space");
      }
      Exec.replaceProcess(command);
    }
    return new OperatorError(
        ExitCode.OTHER_BUILD,
        lenientFormat(
            "%s. Unless a service does so, run: ADN_BUILD=mainnet adn start --home %s",
            reason, ShellWord.quote(new HomeLayout(home.path()).root())));
  }

  private int start() throws IOException, ConfigException, KeyFileException {
    if (afterHandover && !check) {
      throw OperatorError.usage("--after-handover needs --check. Add that, or leave both out.");
    }
    if (endsWithInput) {
      ArchiveKeeper.exitWhenInputEnds();
    }
    LogAppender.setFormat(
        ConfigLoader.readOneOrDefault(
            new HomeLayout(home.path()), shell().environment(), ConfigKeys.LOG_FORMAT));
    HomeFiles.requireAccess(home.path());
    SigningHold.of(new HomeLayout(home.path())).requireRestoreFinished();
    LateFiles.requireHome(new HomeLayout(home.path()));
    HomeLayout layout = home.requireHome();
    if (!archive && layout.findHomeOfArchive().isPresent()) {
      throw OperatorError.usage(
          layout
              + " is an archive, which needs no keys. Add --archive, or start its node, which runs it unless ADN_ARCHIVE is no.");
    }
    if (check) {
      return checkStart(layout);
    }
    LateFiles.awaitUnlocked(layout, LogCode.NODE_WAITING::log);
    return archive ? runArchiveNode() : runNode();
  }

  /**
   * Takes those steps of a start that only read. It leaves out the ports and the stores, which a
   * running node has in use.
   */
  private int checkStart(HomeLayout existing)
      throws IOException, ConfigException, KeyFileException {
    InstalledJars.requireIntact();
    NodeConfig config =
        archive ? loadArchiveConfig(existing) : HomeFiles.loadConfig(existing, context());
    NetworkId network = findNetworkToCheck(config);
    context().requireBuildSupports(network);
    Pins pinned = HomeFiles.readPins(config);
    if (network == MainnetHandover.TARGET) {
      MainnetHandover readOnly =
          new MainnetHandover(new ReadOnlyDisk(), existing, Ed25519.verifier());
      new ChainPointer(disk, existing)
          .readIfIntact()
          .ifPresent(pair -> readOnly.provePins(pinned, pair));
    }
    HomeEngine.requireEngineFor(config, network).load();
    Optional<String> smallHeap = StartSettings.heapShare(config).checkHeapSize();
    if (smallHeap.isPresent()) {
      throw OperatorError.usage(smallHeap.get());
    }
    // An archive is a home of its own, in which the configuration's relative paths must work too.
    RestSettings.of(
        archive && afterHandover ? new NodeConfig(existing.archive(), config.settings()) : config);
    if (!archive) {
      requireValidCluster(config);
      checkKeys(config);
    }
    var unused = ArchiveKeeper.plan(config, shell().environment());
    BuildInfo build = context().build();
    record Report(String version, String build, NetworkId network) {}
    print(
        lenientFormat(
            "ok: adn %s (%s build) can start %s in %s; the pin file names %s of %s g%s",
            build.version(),
            build.kind(),
            network,
            existing.root(),
            Quantities.formatCount(pinned.governors().size(), "governor"),
            pinned.network(),
            pinned.generation()),
        new Report(build.version(), build.kind().label(), network));
    return ExitCode.DONE;
  }

  private NetworkId findNetworkToCheck(NodeConfig config) {
    if (archive) {
      return findArchivedNetwork(config);
    }
    return afterHandover ? MainnetHandover.TARGET : HomeFiles.readCurrentNetwork(config);
  }

  private NetworkId findArchivedNetwork(NodeConfig config) {
    return mainnetHandover(config.home())
        .findPairForArchiveMode()
        .map(GenesisPairId::network)
        .orElse(config.network());
  }

  private static void requireValidCluster(NodeConfig config) {
    if (config.hasSiblings() || !config.settings().get(ClusterKeys.MACHINE).isEmpty()) {
      config.requireOwnMachine();
    }
  }

  private void checkKeys(NodeConfig config) throws KeyFileException {
    LateFiles.requireValidatorKey(config);
    KeyPair nodeKey = HomeFiles.readNodeKey(config);
    Optional<String> foreignKey =
        config.hasSiblings() ? StartSettings.checkListedNodeKey(config, nodeKey) : Optional.empty();
    if (foreignKey.isPresent()) {
      throw OperatorError.usage(foreignKey.get());
    }
    if (config.role() == NodeRole.VALIDATOR) {
      HomeFiles.readValidatorId(config);
      HomeFiles.findHomeSigning(config).ifPresent(LateFiles::requireSigningState);
    }
    if (config.hasBuiltInSigner()) {
      KeySource.checkBuiltInSigner(config, shell());
    }
  }

  private int runNode() throws IOException, ConfigException, KeyFileException {
    HomeLayout existing = home.requireHome();
    NodeConfig config = HomeFiles.loadConfig(existing, context());
    requireValidCluster(config);
    restoreLostPointer(existing);
    Optional<GenesisPairId> mainnet = MainnetHandover.findMainnetPair(disk, existing);
    requireBuildOfHome(config, mainnet);
    if (config.role() == NodeRole.VALIDATOR) {
      SigningHold.of(existing).requireNone(); // before the keys, which a retired home may have lost
    }
    LateFiles.requireValidatorKey(config);
    awaitDiskSpaceIfRequested(config, existing);
    return runNode(config);
  }

  private void restoreLostPointer(HomeLayout existing) throws IOException {
    Optional<GenesisPair> lost = mainnetHandover(existing).findGenesisOfLostChains();
    if (lost.isPresent()) {
      GenesisPairId pair = lost.get().id();
      try (HomeLock lock = HomeFiles.lock(existing)) {
        LateFiles.requireChainsVolumeMounted(existing);
        new ChainDirectory(disk, existing, pair).createIfAbsent(lost.get());
        new ChainPointer(disk, existing).pointAt(pair);
      }
      LogCode.STORAGE_RECOVERED.log(
          "chains/current was missing or damaged; it names {} again", pair);
    }
  }

  private void awaitDiskSpaceIfRequested(NodeConfig config, HomeLayout layout) {
    if (waitForSpace) {
      FreeSpaceWait.await(
          config, FreeSpaceCheck.of(layout, config.settings().get(ConfigKeys.DISK_WARN)));
    }
  }

  private int runNode(NodeConfig config) throws IOException, ConfigException, KeyFileException {
    HomeLayout existing = config.home();
    Pins pinned = HomeFiles.readPins(config);
    Optional<ArchiveKeeper> keeper = ArchiveKeeper.plan(config, shell().environment());
    try (HomeLock lock = HomeFiles.lock(existing)) {
      HomeEngine.loadAndRecordLevelDbEngine(disk, config);
      LateFiles.requireChainsVolumeMounted(existing);
      new HomeView(existing).databases().forEach(ScratchFolder::deleteAbandonedIn);
      List<PublicText> recovered = checkAndRepairHome(existing);
      Optional<GenesisPairId> mainnet = MainnetHandover.findMainnetPair(disk, existing);
      PortCheck.requireFree(config, LogCode.NODE_WAITING::log);
      KeyPair nodeKey = HomeFiles.readNodeKey(config);
      try (KeySource source = KeySource.open(config, nodeKey, shell(), disk)) {
        if (mainnet.filter(mainnetHandover(existing)::hasChainsToArchive).isPresent()) {
          StartConversion.convertHome(disk, existing); // The handover signs, and opens the stores.
        }
        Retention retention = StartSettings.retention(config.settings());
        long now = wiring.clock().millis();
        Pins pins =
            mainnet
                .map(
                    pair ->
                        source.retryUntilSigned(
                            () ->
                                mainnetHandover(existing)
                                    .verifyAndArchiveOldChains(
                                        pinned, pair, source.keys(), retention, now)))
                .orElse(pinned);
        NodeProcess process =
            new NodeProcess(
                new NodeProcess.Definition(context(), config, pins),
                new NodeProcess.Keys(nodeKey, source.keys()),
                wiring,
                journaling -> Upgrades.upgradeActorFactory(journaling, context()::canRun));
        process.setAfterActors(source.releaseClaim());
        var unused = source.failure().thenAccept(process::beginShutdown);
        keeper.filter(any -> mainnet.isPresent()).ifPresent(one -> one.start(process.upkeep()));
        return process.run(recovered);
      }
    }
  }

  /**
   * Fails unless this build runs the home's network. The exit code is 20 if the home has mainnet
   * chains, and otherwise 11.
   */
  private void requireBuildOfHome(NodeConfig config, Optional<GenesisPairId> mainnet) {
    if (mainnet.isPresent() && !context().canRun(mainnet.get().network())) {
      throw new OperatorError(ExitCode.OTHER_BUILD, "this home runs " + mainnet.get());
    }
    NetworkId network = HomeFiles.readCurrentNetwork(config);
    // The launcher does not see adn.network in an included file.
    if (network == MainnetHandover.TARGET
        && !context().canRun(network)
        && Launcher.ofProcessIfItChose().isPresent()) {
      throw new OperatorError(ExitCode.OTHER_BUILD, "this home is for " + network);
    }
    context().requireBuildSupports(network);
  }

  /**
   * Runs an archive node, which uses none of the home's keys. It generates a temporary node key for
   * its peer connections.
   */
  private int runArchiveNode() throws IOException, ConfigException {
    HomeLayout existing = home.requireHome();
    NodeConfig config = loadArchiveConfig(existing);
    MainnetHandover handover = mainnetHandover(existing);
    awaitDiskSpaceIfRequested(config, existing);
    try (HomeLock lock = HomeFiles.lock(existing)) {
      Optional<GenesisPairId> served = handover.findPairForArchiveMode();
      context().requireBuildSupports(findArchivedNetwork(config));
      Pins pinned = HomeFiles.readPins(config);
      HomeEngine.loadAndRecordLevelDbEngine(disk, config);
      if (served.filter(pair -> disk.exists(existing.droppedMarker(pair))).isPresent()) {
        throw OperatorError.usage(
            "The chains of this archive were dropped, so it has nothing to serve. Disable its service.");
      }
      List<PublicText> recovered = checkAndRepairHome(existing);
      PortCheck.requireFree(config, LogCode.NODE_WAITING::log);
      Optional<GenesisPairId> earlier =
          handover
              .readCachedPairId()
              .filter(first -> served.filter(pair -> pair.isLaterThan(first)).isPresent());
      Function<GenesisPairId, Pins> derive =
          pair -> handover.derivePins(new HomePins(existing, pinned).resolveFor(pair), pair);
      Pins proven = served.map(derive).orElse(pinned);
      Pins pins = earlier.map(derive).orElse(proven);
      return new NodeProcess(
              new NodeProcess.Definition(context(), config, pins, true),
              new NodeProcess.Keys(KeyPair.generate(shell().random()), Optional.empty()),
              wiring,
              journaling ->
                  (node, environment) -> earlier.map(first -> archiveUpgradeStub(served, node)))
          .run(recovered);
    }
  }

  private NodeConfig loadArchiveConfig(HomeLayout existing) throws ConfigException {
    return HomeFiles.loadConfig(
        existing,
        Map.of(
            ConfigKeys.ROLE.key(),
            NodeRole.OBSERVER.label(),
            ConfigKeys.GENESIS_FOLLOW.key(),
            NodeConfig.Follow.CHAIN.label()),
        context());
  }

  /**
   * Returns a stand-in for the actor that carries out upgrades. It is used by an archive node,
   * which only serves old chains and never upgrades. The stand-in tells the node once which Alpha
   * and Delta chains to open ({@code pair}), and ignores all messages.
   */
  private static Behavior<UpgradeProtocol.Command> archiveUpgradeStub(
      Optional<GenesisPairId> pair, ActorRef<UpgradeProtocol.Notification> node) {
    node.tell(new UpgradeProtocol.Recovered(pair));
    return Behaviors.ignore();
  }

  private List<PublicText> checkAndRepairHome(HomeLayout layout) {
    Thread.ofPlatform().daemon().name("preload").start(StartCommand::preloadLibraries);
    List<PublicText> recovered = StartCheck.run(disk, layout, context().codecs());
    recovered.forEach(line -> LogCode.STORAGE_RECOVERED.log(line.detailed()));
    return recovered;
  }

  /** Does meanwhile what a start needs next, whatever the home holds. */
  private static void preloadLibraries() {
    StartSettings.readLibraryDefaults();
    HttpServer.preload();
  }

  private MainnetHandover mainnetHandover(HomeLayout layout) {
    return new MainnetHandover(disk, layout, Ed25519.verifier());
  }
}
