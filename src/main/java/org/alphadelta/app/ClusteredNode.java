package org.alphadelta.app;

import akka.Done;
import akka.actor.setup.ActorSystemSetup;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.alphadelta.cli.CliContext;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.node.cluster.ClusterKey;
import org.alphadelta.node.cluster.ClusterSettings;
import org.alphadelta.node.cluster.Database;
import org.alphadelta.node.cluster.JournalCopier;
import org.alphadelta.node.cluster.JournalTail;
import org.alphadelta.node.cluster.MachinePoller;
import org.alphadelta.node.cluster.machine.ClusterTls;
import org.alphadelta.node.cluster.machine.MachineLink;
import org.alphadelta.node.cluster.machine.Machines;
import org.alphadelta.node.cluster.machine.Membership;
import org.alphadelta.node.cluster.machine.MembershipSettings;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.protocol.genesis.ClusterLine;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.JournalAnchorFile;

/**
 * Runs one machine of a validator that runs on several machines. Only the machine that holds the
 * seat (the exclusive right to sign) uses the validator key, and it keeps its signing state in the
 * shared database. The other machines follow the chains without signing.
 *
 * <p>This class starts the machine's one node, and the threads that watch the database. {@link
 * SeatLoop} begins and ends the node's terms.
 */
final class ClusteredNode implements ClusterLine {
  private static final Duration KEY_POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration KEY_RETRY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final ValidatorKeys validator;
  private final HomeLayout home;
  private final Disk disk;
  private final NodeProcess.Definition definition;
  private final List<PublicText> recovered;
  private final JournalTail journal;
  private final JournalCopier copier;
  private final MachinePoller machines;
  private final Machines others;
  private final SeatCandidate candidate;
  private final CompletableFuture<Done> signal = new CompletableFuture<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private ClusteredNode(
      CliContext context, NodeConfig config, Pins pins, NodeProcess.Keys keys, NodeWiring wiring)
      throws IOException, ConfigException, KeyFileException {
    this.validator = keys.validator().orElseThrow();
    this.home = config.home();

    this.disk = wiring.disk();
    this.definition = new NodeProcess.Definition(context, config, pins);

    ClusterSettings settings = ClusterSettings.of(config);
    KeyPair clusterKey = ClusterKey.read(config);
    Database database = new Database(settings, () -> clusterKey);
    this.journal =
        new JournalTail(
            database, validator.identity(), context.codecs(), context.initialActorStates());
    this.copier = new JournalCopier(journal, database.machine());
    MembershipSettings finding = ClusterSettings.membershipSettings(config.settings());
    PortCheck.requireFree(config, LogCode.NODE_WAITING::log);

    MachinePoller.Identity identity =
        new MachinePoller.Identity(keys.node().publicKey(), validator, clusterKey.publicKey());
    database.requireUsable(home, identity);
    // The poller writes to the home and the database, and a refused start must change neither.
    this.recovered = prepareAndRepairMachineHome();

    this.machines =
        new MachinePoller(
            database,
            home,
            identity,
            new MachinePoller.Fitness(
                definition.watchdog(), journal::whyUnreadable, journal::describeForgery),
            LogCode::log);

    MachineLink link =
        Membership.createLink(
            finding,
            ActorSystemSetup.create(
                AdnSerialization.ofMessages(),
                new ClusterTls.Identity(NodeTls.of(clusterKey), Set.of(clusterKey.publicKey()))),
            machines);
    this.others =
        new Machines(
            link, machines, definition.metrics().chains().recentVotes(), MonotonicClock.system());
    this.candidate = new SeatCandidate(disk, home, database, machines, validator);
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
  }

  /**
   * Runs until the process must exit, and returns the exit code. The caller holds the home's lock.
   */
  static int run(
      CliContext context, NodeConfig config, Pins pins, NodeProcess.Keys keys, NodeWiring wiring)
      throws IOException, ConfigException, KeyFileException {
    return new ClusteredNode(context, config, pins, keys, wiring).run(keys, wiring);
  }

  private void stop() {

    machines.markStopping();
    signal.complete(Done.getInstance());
    ended.completeOnTimeout(false, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  private int run(NodeProcess.Keys keys, NodeWiring wiring) throws IOException {
    if (!definition.config().hasRemoteSigner()) {
      Thread.ofPlatform().daemon().name("rotated-keys").start(this::pollRotatedKeysUntilStopped);
    }
    journal.start();
    copier.start();
    try (Watchdog running = definition.watchdog().start(wiring.clock());
        journal;
        copier;
        others;
        machines) {
      var links =
          new ClusterWiring(
              machines::status,
              this,
              machines.heights(),
              copier::useRunningNodeAsSource,
              others.holderPort(),
              node -> new SeatLoop(node, candidate, machines, others, journal).start(signal));
      UpgradeProtocol.Upgrades following =
          Upgrades.standbyUpgradeActorFactory(
              new UpgradeProtocol.Holder(journal::states, machines::setUpgradeObstacle),
              definition.context()::canRun);
      Stop why =
          new NodeProcess(definition, keys, Optional.of(links), wiring, journaling -> following)
              .runToEnd(recovered);
      copier.useFilesAsSource(home.machineLayout().journal());
      return NodeProcess.exitCodeOrThrow(why);
    } finally {
      ended.complete(true);
    }
  }

  private List<PublicText> prepareAndRepairMachineHome() {
    HomeLayout own = home.machineLayout();
    if (disk.list(own.journal()).isEmpty() && !disk.exists(own.journalAnchor())) {
      JournalAnchorFile.create(disk, own, JournalAnchor.EMPTY.canonical()).close();
    }
    List<PublicText> recovered = StartCheck.run(disk, own, definition.context().codecs());
    try {
      // The home may have got its genesis as a single machine.
      new CertificateStore(disk, home).readAll().forEach(new CertificateStore(disk, own)::save);
    } catch (StoreDamage ofCopy) {
      // The database has the original, and the next takeover restores the copy.
    }
    return recovered;
  }

  /**
   * The operator does not restart the holder for a rotation. If it loses the seat just before the
   * request, another machine rotates to a key whose file this one has not read.
   */
  private void pollRotatedKeysUntilStopped() {
    while (!ended.isDone()) {
      try {
        home.validatorKeyFiles()
            .loadOwnKeysNamedByCommittees(
                validator, machines.committees(), definition.config().passphraseFile());
        Uninterruptibles.sleepUninterruptibly(KEY_POLL_INTERVAL);
      } catch (KeyFileException | UncheckedIOException unreadable) {
        // The machine goes on reporting the missing key, and a restart names the file's defect.
        Uninterruptibles.sleepUninterruptibly(KEY_RETRY_INTERVAL);
      }
    }
  }

  @Override
  public boolean hasMovedTo(GenesisPairId pair) {
    return Upgrades.hasCompleted(journal.states(), pair)
        || Journaled.findState(journal.states(), GenesisState.class)
            .filter(state -> state.hasAccepted(pair))
            .isPresent();
  }

  @Override
  public boolean isReplaced() {
    return machines.heights().isValidatorKeyReplaced();
  }

  @Override
  public List<UpgradeCertificate> certificates() {
    return machines.certificates();
  }
}
