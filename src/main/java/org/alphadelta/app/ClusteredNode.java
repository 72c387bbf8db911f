package org.alphadelta.app;

import akka.actor.setup.ActorSystemSetup;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.actor.Stop;
import org.alphadelta.actor.Watchdog;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.actor.machine.ClusterTls;
import org.alphadelta.actor.machine.MachineLink;
import org.alphadelta.actor.machine.Machines;
import org.alphadelta.actor.machine.Membership;
import org.alphadelta.actor.machine.MembershipSettings;
import org.alphadelta.actor.node.SeatReport;
import org.alphadelta.actor.peer.KnownEndpoints;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cluster.ClusterKey;
import org.alphadelta.cluster.ClusterSettings;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.HeldSeat;
import org.alphadelta.cluster.JournalCopier;
import org.alphadelta.cluster.JournalTail;
import org.alphadelta.cluster.MachinePoller;
import org.alphadelta.cluster.Seat;
import org.alphadelta.cluster.SeatHandoff;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.cluster.SharedJournal;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.genesis.Pins;
import org.alphadelta.home.LeftChains;
import org.alphadelta.home.StartCheck;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.NodeEvent.NodeStopped;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.log.LogCode;
import org.alphadelta.serial.AdnSerialization;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.Underway;
import org.alphadelta.store.signing.AnchorFile;
import org.jspecify.annotations.Nullable;

/**
 * Runs one machine of a validator that runs on several machines. Only the machine that holds the
 * seat (the exclusive right to sign) uses the validator key, and it keeps its signing state in the
 * shared database. The other machines follow the chains without signing.
 *
 * <p>Whenever this machine takes or loses the seat, it stops its node and starts a new one in the
 * same process. A signal or a fatal error ends the process.
 */
final class ClusteredNode {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * After a handoff, the former holder waits this long before it follows or exits. Its handshakes,
   * or its restart on a shared host, would otherwise compete with the new holder, which has only
   * one pause to connect.
   */
  private static final Duration NEW_HOLDER_FIRST = Duration.ofSeconds(2);

  private static final Duration KEY_POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration KEY_RETRY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final CliContext context;
  private final NodeProcess.Keys keys;
  private final HomeLayout home;
  private final NodeWiring wiring;
  private final Disk disk;
  private final NodeProcess.Definition definition;
  private final Database database;
  private final JournalTail journal;
  private final JournalCopier copier;
  private final SeatCandidate candidate;
  private final MachinePoller machines;
  private final Machines others;
  private final KnownEndpoints endpoints = new KnownEndpoints();
  private final Watchdog vitals;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile boolean stopping;

  /** Stops the node that is currently running. */
  private volatile Runnable stop = () -> {};

  /**
   * The journal event that says why this machine stopped signing. The machine then restarts its
   * node in non-signing mode, and that node journals the event.
   */
  private final AtomicReference<Optional<NodeEvent>> change =
      new AtomicReference<>(Optional.empty());

  private ClusteredNode(
      CliContext context, NodeConfig config, Pins pins, NodeProcess.Keys keys, NodeWiring wiring)
      throws IOException, ConfigException, KeyFileException {
    this.context = context;
    this.keys = keys;
    this.home = config.home();
    this.wiring = wiring;
    this.disk = wiring.disk();
    this.definition = new NodeProcess.Definition(context, config, pins);
    this.vitals = definition.watchdog();
    this.database = new Database(ClusterSettings.of(config));
    this.journal =
        new JournalTail(
            database,
            keys.validator().orElseThrow().identity(),
            context.codecs(),
            context.actors());
    this.copier = new JournalCopier(journal, database.machine());
    MembershipSettings finding = ClusterSettings.membership(config.settings());
    PortCheck.requireFree(config, LogCode.NODE_WAITING::log);
    KeyPair clusterKey = ClusterKey.read(config);
    MachinePoller.Identity identity =
        new MachinePoller.Identity(
            keys.node().publicKey(), keys.validator().orElseThrow(), clusterKey.publicKey());
    database.requireUsable(home, identity);
    this.machines =
        new MachinePoller(
            database,
            home,
            identity,
            new MachinePoller.Fitness(vitals, journal::unreadable),
            LogCode::log);

    MachineLink link =
        Membership.link(
            finding,
            ActorSystemSetup.create(
                AdnSerialization.ofMessages(),
                new ClusterTls.Identity(NodeTls.of(clusterKey), clusterKey.publicKey())),
            machines);
    this.others =
        new Machines(
            link, machines, definition.metrics().chains().recentVotes(), MonotonicClock.system());
    this.candidate =
        new SeatCandidate(
            NodeStorage.local(disk, home), database, machines, keys.validator().orElseThrow());
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
  }

  /**
   * Runs until the process must exit, and returns the exit code. The caller holds the home's lock.
   */
  static int run(
      CliContext context, NodeConfig config, Pins pins, NodeProcess.Keys keys, NodeWiring wiring)
      throws IOException, ConfigException, KeyFileException {
    return new ClusteredNode(context, config, pins, keys, wiring).run();
  }

  private void stop() {
    stopping = true;
    machines.stopping();
    if (!ended.isDone()) {
      stop.run();
      ended.completeOnTimeout(false, STOP_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  /**
   * Registers {@code end} as the action that stops the current node when the process gets a
   * shutdown signal. If the signal has already arrived, runs the action at once.
   */
  private void onStop(Runnable end) {
    stop = end;
    if (stopping) {
      end.run();
    }
  }

  private int run() throws IOException {

    if (!definition.config().hasRemoteSigner()) {
      Thread.ofPlatform().daemon().name("rotated-keys").start(this::loadRotatedKeys);
    }
    journal.start();
    copier.start();
    try (Watchdog running = vitals.start();
        journal;
        copier;
        others;
        machines) {
      return alternateRoles();
    } finally {
      ended.complete(true);
    }
  }

  /**
   * The operator does not restart the holder for a rotation. If it loses the seat just before the
   * request, another machine rotates to a key whose file this one has not read.
   */
  private void loadRotatedKeys() {
    while (!ended.isDone()) {
      try {
        home.validatorKeyFiles()
            .loadNamed(
                keys.validator().orElseThrow(),
                machines.committees(),
                definition.config().passphraseFile());
        Uninterruptibles.sleepUninterruptibly(KEY_POLL_INTERVAL);
      } catch (KeyFileException | UncheckedIOException unreadable) {
        // The machine goes on reporting the missing key, and a restart names the file's defect.
        Uninterruptibles.sleepUninterruptibly(KEY_RETRY_INTERVAL);
      }
    }
  }

  private int alternateRoles() throws IOException {
    while (true) {
      AtomicReference<SeatCandidate.@Nullable Taken> taken = new AtomicReference<>();
      Optional<Stop> end = unlessStopping(follow(taken));
      copier.finish(home.follower().journal());
      SeatCandidate.Taken now = taken.get();
      if (end.isEmpty() && now != null) {
        try (HeldSeat seat = now.seat()) {
          end = unlessStopping(hold(now));
        }
      }
      if (end.isPresent()) {
        return NodeProcess.exit(end.get());
      }
    }
  }

  /**
   * Decides whether the process exits after one of its nodes has stopped. Returns the reason to
   * exit, or empty to start a new node. If {@code end} holds a reason, that reason is returned.
   * Otherwise the process exits, with success, only if it has received a shutdown signal.
   */
  private Optional<Stop> unlessStopping(Optional<Stop> end) {
    return end.isEmpty() && stopping ? Optional.of(new Stop(ExitCode.DONE, "told to stop")) : end;
  }

  /**
   * Runs a node that follows the chains without signing, until this machine takes the seat (the
   * right to sign). Returns the reason if the whole process must exit.
   */
  private Optional<Stop> follow(AtomicReference<SeatCandidate.@Nullable Taken> taken)
      throws IOException {
    HomeLayout own = home.follower();
    if (disk.list(own.journal()).isEmpty() && !disk.exists(own.journalAnchor())) {
      AnchorFile.create(disk, own, JournalAnchor.EMPTY.canonical()).close();
    }
    List<String> recovered = StartCheck.run(disk, own, context.codecs());
    new LeftChains(disk, home).informStandby();
    MemberHeights heights = machines.nextHeights();

    NodeIncarnation incarnation =
        new NodeIncarnation(
            new NodeProcess(
                definition,
                new NodeProcess.Keys(keys.node(), Optional.empty(), keys.self()),
                NodeStorage.local(disk, own)
                    .among(
                        new NodeStorage.OtherMachines(
                            report(change.getAndSet(Optional.empty())),
                            copier::follow,
                            heights,
                            SharedBlocks.NONE,
                            endpoints,
                            new HttpPorts.AdminRole(
                                Optional.of(others.holder()), Optional.empty()))),
                wiring,
                journaling -> (node, environment) -> Optional.empty()));
    onStop(() -> incarnation.over("told to stop"));
    return incarnation.run(
        recovered,
        () -> {
          taken.set(candidate.take());
          incarnation.over(NodeStopped.TAKING_SEAT);
        });
  }

  private SeatReport report(Optional<NodeEvent> news) {
    return new SeatReport(() -> Optional.of(machines.status()), news);
  }

  /** Runs a signing node until this machine loses or gives up the seat (the right to sign). */
  private Optional<Stop> hold(SeatCandidate.Taken taken) throws IOException {
    HeldSeat seat = taken.seat();
    SharedHome shared = taken.shared();
    try {
      List<String> recovered;
      try (Underway checking = Underway.longWork("the check of the home")) {
        journal.requireReadable(seat);
        shared.putFollowedAside(keys.validator().orElseThrow().identity());
        recovered = StartCheck.run(shared.disk(), home, new SharedJournal(seat), shared.blocks());
      }
      LogCode.SEAT_TAKEN.log("this machine holds the seat at epoch " + seat.seat().epoch());
      MemberHeights heights = machines.nextHeights();
      NodeIncarnation incarnation = new NodeIncarnation(validator(taken, heights));
      AtomicReference<String> successor = new AtomicReference<>(SeatHandoff.ANY);
      onStop(() -> {}); // awaitHandoff ends the node, at a moment that costs no vote
      seat.lost().thenAccept(why -> incarnation.fenced(NodeStopped.GOES_ON + why));
      Optional<Stop> end =
          incarnation.run(
              recovered,
              () -> {
                successor.set(awaitHandoff(seat, heights));
                LogCode.SEAT_LEAVING.log("this machine stops signing, to hand the seat over");
                incarnation.over(
                    stopping ? "told to stop" : NodeStopped.GOES_ON + handoff(successor));
              });
      end.ifPresent(why -> requireHeld(seat, why));
      machines.nextHeights(); // the stopped node's heights would make this machine look ready
      seat.giveUpTo(Objects.requireNonNull(successor.get()));
      LogCode.SEAT_GIVEN_UP.log("this machine has given up the seat");
      change.set(
          Optional.of(
              new NodeEvent.SeatLost(database.machine(), seat.seat().epoch(), handoff(successor))));
      if (end.isEmpty() && !SeatHandoff.ANY.equals(successor.get())) {
        Uninterruptibles.sleepUninterruptibly(NEW_HOLDER_FIRST);
      }
      return end;
    } catch (DiskFailure failure) {
      if (!seat.lost().toCompletableFuture().isDone()) {
        throw failure;
      }
      return Optional.empty();
    } catch (SeatLost lost) {
      return Optional.empty();
    } finally {
      seat.lost().thenAccept(why -> lost(seat.seat().epoch(), why));
    }
  }

  /**
   * Called after the signing node has stopped. Throws {@link SeatLost} if the node failed because
   * this machine lost the seat (the right to sign). The process then starts a non-signing node
   * instead of exiting.
   */
  private static void requireHeld(HeldSeat seat, Stop why) {
    if (why.exitCode() != ExitCode.DONE) {
      // The failure may come from the next holder's work, such as votes signed with our key.
      seat.check();
    }
    if (why.exitCode() == ExitCode.UNREACHABLE) {
      throw seat.lose("a write of the journal has failed: " + why.reason());
    }
  }

  private static String handoff(AtomicReference<String> successor) {
    return "handing the seat to machine " + successor.get();
  }

  private void lost(long epoch, String why) {
    if (machines.lost(why)) {
      LogCode.SEAT_LOST.log(
          "this machine has lost the seat ("
              + why
              + ") and now follows the chains without signing");
    }
    change.set(Optional.of(new NodeEvent.SeatLost(database.machine(), epoch, why)));
  }

  private HttpPorts.AdminRole sharedWithStandbys(HeldSeat seat) {
    return new HttpPorts.AdminRole(
        Optional.of(others.holder()),
        Optional.of(admin -> others.serve(seat.seat().epoch(), () -> isHeld(seat), admin::answer)));
  }

  private static boolean isHeld(HeldSeat seat) {
    try {
      seat.check();
      return true;
    } catch (SeatLost lost) {
      return false;
    }
  }

  private NodeProcess validator(SeatCandidate.Taken taken, MemberHeights heights) {
    Seat seat = taken.seat().seat();
    return new NodeProcess(
            definition,
            keys,
            new NodeStorage(
                taken.shared().disk(),
                home,
                Map.of("akka.persistence.journal.plugin", "adn-seat-journal"),
                new NodeStorage.OtherMachines(
                    report(
                        Optional.of(
                            new NodeEvent.SeatTaken(
                                database.machine(), seat.epoch(), taken.reason()))),
                    own -> journal,
                    heights,
                    taken.shared().blocks(),
                    endpoints,
                    sharedWithStandbys(taken.seat()))),
            wiring,
            journaling -> Upgrades.succession(journaling, context::runs))
        .holding(taken.seat());
  }

  /**
   * Watches the seat while this machine signs. Returns the next holder when it is time to hand the
   * seat over, because of a move, a shutdown signal or a key that cannot sign.
   */
  private String awaitHandoff(HeldSeat seat, MemberHeights heights) throws InterruptedException {
    SeatHandoff handoff = new SeatHandoff(MonotonicClock.system());
    ValidatorKeys validator = keys.validator().orElseThrow();
    Semaphore stored = new Semaphore(0);
    heights.onStored(stored::release);
    while (true) {
      stored.drainPermits();
      machines.requireFit();
      Optional<String> second = machines.secondPrimary();
      if (second.isPresent()) {
        seat.giveUp();
        throw seat.lose(second.get());
      }
      boolean stop = stopping;
      boolean leaving = seat.check() || stop;
      Optional<String> obstacle = machines.obstacle();
      List<SeatHandoff.Standby> standbys =
          leaving || obstacle.isPresent() ? seat.standbys(machines::runs) : List.of();
      Optional<String> able = handoff.rescuer(obstacle.isPresent(), standbys);
      if (able.isPresent()) {
        LogCode.SEAT_MOVED.log(
            "moving the seat to machine {}, because {}", able.get(), obstacle.orElseThrow());
        return able.get();
      }
      Optional<String> successor = handoff.successor(stop, standbys, heights.isLull(validator));
      if (successor.isPresent()) {
        return successor.get();
      }
      if (leaving) {
        stored.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      } else {
        Thread.sleep(POLL_INTERVAL);
      }
    }
  }
}
