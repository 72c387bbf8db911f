package org.alphadelta.app;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.crypto.VerifiedSignatures;
import org.alphadelta.core.log.LogAppender;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.Upkeep;
import org.alphadelta.node.api.RestSettings;
import org.alphadelta.node.api.http.BindFailure;
import org.alphadelta.node.api.journal.JournalWithArchive;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.cluster.Siblings;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.IpfsKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.health.MachineReports;
import org.alphadelta.node.metrics.NodeMetrics;
import org.alphadelta.node.p2p.PeerPort;
import org.alphadelta.node.p2p.PeerSettings;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.node.root.ArchivedChains;
import org.alphadelta.node.root.LiveNode;
import org.alphadelta.node.root.Node;
import org.alphadelta.node.root.NodeSetup;
import org.alphadelta.node.root.NodeStart;
import org.alphadelta.node.runtime.JournalAnchorWriter;
import org.alphadelta.node.runtime.JournalLog;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.ProposalBudget;
import org.alphadelta.node.runtime.Replies;
import org.alphadelta.node.runtime.ServingLimit;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.StreamStates;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.operator.access.RestartRule;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.disk.Underway;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.NativeLibrary;

/**
 * Runs one node: starts the actor system and the HTTP ports, and stops both. The caller holds the
 * home's lock.
 */
final class NodeProcess {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final CliContext context;
  private final NodeConfig config;
  private final Pins pins;
  private final boolean isArchive;
  private final KeyPair nodeKey;
  private final StartSettings settings;
  private final Optional<ValidatorKeys> validator;
  private final Optional<ValidatorId> self;
  private final HomeLayout home;
  private final HomeVolumes volumes;
  private final FreeSpaceCheck freeSpace;
  private final Disk disk;
  private final NodeMetrics metrics;
  private final Watchdog watchdog;
  private final SignatureVerifier verifier;
  private final NodeWiring wiring;
  private final InstantSource clock;
  private final NodeShutdown shutdown = new NodeShutdown(this::applyRestartRule);
  private final Upkeep upkeep = new Upkeep();
  private final JournalAnchorWriter anchor;
  private final Function<Journaling, UpgradeProtocol.Upgrades> upgrades;
  private final StreamStates states;

  /**
   * If the peer port is configured as 0, the operating system picks a free port. This socket keeps
   * that port reserved until the node starts listening on it.
   */
  private final Socket chosenPort = new Socket();

  private volatile NetworkId network;
  private Runnable afterActors = () -> {};

  /** The node key identifies a node to peers, and the validator keys sign votes. */
  record Keys(KeyPair node, Optional<ValidatorKeys> validator) {}

  /**
   * What a node starts with: the build of adn, the configuration, and the validators that the
   * operator trusts to vouch for the genesis ({@code pins}).
   */
  record Definition(
      CliContext context,
      NodeConfig config,
      Pins pins,
      NodeMetrics metrics,
      Watchdog watchdog,
      boolean isArchive) {
    Definition(CliContext context, NodeConfig config, Pins pins, boolean isArchive) {
      this(context, config, pins, new NodeMetrics(), new Watchdog(config.home()), isArchive);
    }

    Definition(CliContext context, NodeConfig config, Pins pins) {
      this(context, config, pins, false);
    }
  }

  /**
   * Prepares a node without starting it.
   *
   * @param upgrades creates the actor that carries out upgrades
   */
  NodeProcess(
      Definition definition,
      Keys keys,
      NodeWiring wiring,
      Function<Journaling, UpgradeProtocol.Upgrades> upgrades) {
    this.context = definition.context();
    this.upgrades = upgrades;
    this.metrics = definition.metrics();
    this.watchdog = definition.watchdog();
    this.disk =
        new TimedDisk(
            wiring.disk(), metrics.disk(), MonotonicClock.system(), shutdown::noteFailure);
    this.home = definition.config().home();
    this.verifier = new VerifiedSignatures(wiring.verifier());
    this.wiring = wiring;
    this.clock = wiring.clock();
    this.config = definition.config();
    this.pins = definition.pins();
    this.isArchive = definition.isArchive();
    this.network = pins.network();
    this.nodeKey = keys.node();
    this.settings = new StartSettings(context, config, nodeKey);
    this.validator = keys.validator();
    this.self = validator.map(ValidatorKeys::identity);
    this.volumes = HomeVolumes.find(home);
    this.freeSpace =
        new FreeSpaceCheck(
            volumes.oneFolderPerVolume(), config.settings().get(ConfigKeys.DISK_WARN));
    metrics.disk().setVolumes(home.root(), freeSpace.folders());
    this.anchor =
        JournalAnchorWriter.open(
            disk,
            home,
            e ->
                shutdown.begin(
                    new Stop(
                        ExitCode.SAFETY_STOP,
                        PublicText.of("the journal's anchor cannot be written").withDetails(e),
                        Optional.of(e))));
    this.states = new StreamStates(anchor.current());
  }

  /**
   * Runs the node until it is told to stop, and returns the exit code.
   *
   * @param recovered descriptions of the incomplete writes that the start-up check removed after a
   *     crash
   * @throws OperatorError with the code and the reason of any other stop
   */
  int run(List<PublicText> recovered) throws IOException {
    try (Watchdog running = watchdog.start(clock)) {
      Stop why = runToEnd(recovered);
      if (why.exitCode() != ExitCode.DONE) {
        throw new OperatorError(why.exitCode(), why.formatLine());
      }
      return ExitCode.DONE;
    }
  }

  private Stop runToEnd(List<PublicText> recovered) throws IOException {
    Optional<String> smallHeap = StartSettings.heapShare(config).checkHeapSize();
    if (smallHeap.isPresent()) {
      return new Stop(ExitCode.USAGE, smallHeap.get());
    }
    Optional<String> full = StartSpace.findShortage(home, freeSpace);
    if (full.isPresent()) {
      return new Stop(ExitCode.NO_ROOM, full.get());
    }
    RestSettings rest;
    try {
      rest = RestSettings.of(config);
    } catch (OperatorError e) {
      return new Stop(
          RestartRule.findLateFile(e).orElse(e).exitCode(), String.valueOf(e.getMessage()));
    }
    StartConversion.convertHome(disk, home);
    if (indexesAccounts()) {
      StartConversion.convertArchiveIfUnlocked(disk, home.archive());
    }
    disk.mkdirs(AtomicFile.parentOf(home.recentLog()));
    LogAppender.mirrorToFile(home.recentLog());
    ProcessReport.saveSettings(config);
    ProcessLog.logStarting(
        context.build(),
        config,
        network,
        nodeKey.publicKey(),
        self.map(key -> new Address(network, key.firstKey())));
    // LevelDB would not sync the directory's name, so a power cut could take the whole journal.
    disk.mkdirs(home.journal());
    disk.syncDirectory(AtomicFile.parentOf(home.journal()));
    LevelEngine.current().loadAndRepair(home.journal());
    disk.mkdirs(home.temporary());
    System.setProperty("java.io.tmpdir", home.temporary().toString());
    CompletableFuture<Void> signatures =
        CompletableFuture.runAsync(
            NodeProcess::loadNativeEd25519,
            Thread.ofPlatform().daemon().name("native-load")::start);
    NodeTls tls = NodeTls.of(nodeKey);
    PeerSettings peers = settings.peerSettings(reservePeerPort(), tls, wiring);
    VolumeMonitor space = new VolumeMonitor(home, volumes, freeSpace);
    // An archive has a copy of its machine's configuration, but is no machine itself.
    Optional<Siblings> siblings =
        config.hasSiblings() && !isArchive ? Optional.of(settings.siblings(tls)) : Optional.empty();
    siblings.ifPresent(contact -> shutdown.onBegin(contact::close));
    NodeSetup setup = createSetup(peers, recovered, space, siblings.map(Siblings::reports));
    ActorSystem<Node.Command> system =
        ActorSystem.create(Node.create(setup), "adn", settings.actorSystemSetup(home));
    system.classicSystem().registerOnTermination(afterActors);
    shutdown.registerHooks(system);
    space.start(system, shutdown::begin);
    try (Underway starting = Underway.beginLongWork("the start of the node")) {
      signatures.join();
      openPorts(system, setup, rest, siblings);
    } catch (BindFailure e) {
      return abortStart(
          system, new Stop(e.exitCode(), PublicText.of("a port cannot be opened").withDetails(e)));
    } catch (CompletionException e) {
      return abortStart(system, toStartFailure(e)); // The stack trace would show only the wait.
    } catch (IOException | RuntimeException e) {
      // Akka would take the process's exit for a signal, and the journal would say so.
      Stop first = abortStart(system, toStartFailure(e));
      if (first.exitCode() == ExitCode.FAILURE && first.cause().equals(Optional.of(e))) {
        throw e; // for the stack trace
      }
      return first;
    }
    try (HeapWatchdog watch =
        HeapWatchdog.start(line -> ProcessLog.logExitAndFlush(HeapWatchdog.EXIT_CODE, line))) {
      shutdown.await();
      terminateAndCleanUp(system);
      return shutdown.await();
    }
  }

  /** Takes some tenths of a second, so it runs while the actor system starts. */
  private static void loadNativeEd25519() {
    if (!NativeLibrary.unpack(Ed25519::loadNative)) {
      LogCode.NODE_JAVA_SIGNATURES.log(
          "using the Java implementation of Ed25519, which takes twice the CPU time. The native "
              + "library needs Linux on x86-64 with glibc, and a directory that is not mounted noexec.");
    }
  }

  private int reservePeerPort() throws IOException {
    if (config.p2p().port() != 0) {
      return config.p2p().port();
    }
    chosenPort.bind(new InetSocketAddress(InetAddress.getByName(BindHosts.forPeers(config)), 0));
    return chosenPort.getLocalPort();
  }

  /**
   * Sets what runs once the actors have stopped. After a signal, the process waits for that, but
   * not for {@link #run} to return.
   */
  void setAfterActors(Runnable action) {
    afterActors = action;
  }

  /** Starts an orderly shutdown. If one is already in progress, its reason is kept. */
  void beginShutdown(Stop why) {
    shutdown.begin(why);
  }

  private Stop applyRestartRule(Stop why) {
    Optional<OperatorError> end = why.cause().flatMap(cause -> RestartRule.decide(cause, home));
    if (end.isEmpty()) {
      return why;
    }
    String line = end.get().lines().getFirst().replaceFirst("^safety stop: ", "");
    return end.get().exitCode() == why.exitCode()
        ? new Stop(why.exitCode(), why.why().withDetails(line))
        : new Stop(end.get().exitCode(), line);
  }

  /**
   * Stops a node that could not open its ports, and returns the reason for stopping. That is {@code
   * why}, unless a shutdown had already begun for another reason.
   */
  private Stop abortStart(ActorSystem<Node.Command> system, Stop why) {
    shutdown.begin(why);
    terminateAndCleanUp(system);
    return shutdown.await();
  }

  /** Returns the exit code and the words with which {@code adn start} reports an exception. */
  private static Stop toStartFailure(Exception failure) {
    if (!(failure instanceof OperatorError told)) {
      return Stop.of("start", failure);
    }
    return new Stop(told.exitCode(), String.join(" ", told.lines()));
  }

  private void openPorts(
      ActorSystem<Node.Command> system,
      NodeSetup setup,
      RestSettings restSettings,
      Optional<Siblings> siblings)
      throws IOException {
    PeerSettings peers = setup.peers();
    Node.Services services =
        awaitReply(
            system,
            Replies.<Node.Command, Node.Services>ask(
                system, Node.AskServices::new, TIMEOUT, system.scheduler()));
    chosenPort.close();
    try {
      PeerPort.bind(system, peers, accepted -> services.peers().tell(new Peers.Incoming(accepted)));
    } catch (IOException e) {
      throw new BindFailure(peers.listen().host(), peers.listen().port(), e);
    }
    ArchivedChains archive = new ArchivedChains(disk, home, indexesAccounts());
    system.classicSystem().registerOnTermination((Runnable) archive::close);
    system
        .scheduler()
        .scheduleWithFixedDelay(
            ArchivedChains.RELEASE_EVERY,
            ArchivedChains.RELEASE_EVERY,
            archive::releaseUnused,
            system.dispatchers().lookup(DispatcherSelector.blocking()));
    LiveNode node =
        new LiveNode(
            system,
            () -> network,
            services,
            states,
            new LiveNode.Stores(
                new ParameterStore(disk, home),
                archive,
                own -> new JournalWithArchive(own, home, MonotonicClock.system()),
                Stream.of(home, home.archive())
                    .flatMap(place -> ChainDirectory.readDroppedPairs(disk, place).stream())
                    .toList(),
                siblings.map(Siblings::journals)));
    ListenAddress rest =
        new HttpPorts(context, config, home, shutdown, wiring.http())
            .open(system, node, restSettings, setup.environment().upkeep());
    ProcessLog.logListening(
        network, peers.listen(), config.rest().scheme() + rest, restSettings.hasConsole());
    siblings.ifPresent(contact -> contact.start(node.history()));
  }

  /**
   * Waits for an actor's reply. Fails if the actor system terminates, because ask timeouts no
   * longer fire then.
   */
  private static <T> T awaitReply(ActorSystem<Node.Command> system, CompletionStage<T> question) {
    CompletableFuture<T> answer = question.toCompletableFuture();
    system
        .getWhenTerminated()
        .thenRun(
            () ->
                answer.completeExceptionally(
                    new IllegalStateException("the actor system has terminated")));
    return answer.join();
  }

  private void terminateAndCleanUp(ActorSystem<Node.Command> system) {
    try {
      shutdown.terminateAndAwait(system);
      anchor.close();

      if (watchdog.whyStuck().isEmpty()) { // a hung disk must not prevent the exit
        Files.deleteIfExists(home.adminFile());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException | IOException e) {
      LogCode.NODE_UNCLEAN_STOP.log("the node did not shut down cleanly: " + e);
    }
  }

  private boolean indexesAccounts() {
    return config.settings().get(ConfigKeys.ACCOUNT_INDEX).orElse(self.isEmpty());
  }

  private NodeSetup createSetup(
      PeerSettings peers,
      List<PublicText> recovered,
      VolumeMonitor space,
      Optional<MachineReports> machines) {
    ProposalBudget budget =
        new ProposalBudget(
            config.settings().get(ConfigKeys.PROPOSAL_MIB),
            () ->
                new FreeSpaceCheck(home.state(), freeSpace.warnBelowMib())
                    .findLowSpaceWarning()
                    .isPresent());
    NodeEnvironment environment =
        new NodeEnvironment(disk, home, verifier, validator, pins, metrics, upkeep)
            .withSettings(
                budget,
                IpfsKeys.gateways(config.settings(), context.shell().environment()),
                freeSpace.warnBelowMib());
    List<PublicKey> own = self.isPresent() ? home.validatorKeyFiles().readPublicKeys() : List.of();
    var names = new AtomicReference<>(ValidatorNames.NONE.withOwn(own));
    Journaling journaling =
        new Journaling(context.codecs(), clock, anchor, states)
            .withBlockTimesFrom(environment.stores())
            .withListener(new JournalLog(context.codecs(), () -> network, names::get));
    return new NodeSetup(
        environment,
        new FollowRule(
            config.settings().get(ConfigKeys.GENESIS_FOLLOW) == NodeConfig.Follow.SUCCESSION,
            self,
            context::canRun,
            isArchive),
        peers,
        new ChainSettings(
            config.timeouts(),
            config.settings().get(ConfigKeys.MEMPOOL_MAX),
            config.settings().get(ConfigKeys.MEMPOOL_LIFETIME),
            StartSettings.retention(config.settings())
                .withAccountIndex(indexesAccounts())
                .withAllCertificates(config.settings().get(ConfigKeys.ALL_CERTIFICATES))
                .withAllHistory(config.settings().get(ConfigKeys.ALL_HISTORY)),
            nodeKey.publicKey(),
            clock,
            MonotonicClock.system(),
            new MemberHeights(MonotonicClock.system()),
            new ServingLimit((long) config.settings().get(ConfigKeys.P2P_SERVED_BLOCKS) << 20),
            config.hasSiblings()),
        journaling,
        upgrades.apply(journaling),
        context.build().kind().label(),
        context.build().version(),
        new NodeStart(settings.digest(), settings::storeAndListChangedKeys, recovered),
        machines,
        space::volumes,
        watchdog,
        names,
        running -> network = running,
        shutdown::begin);
  }

  Upkeep upkeep() {
    return upkeep;
  }
}
