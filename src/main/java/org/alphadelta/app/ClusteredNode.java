package org.alphadelta.app;

import akka.actor.setup.ActorSystemSetup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.actor.machine.ClusterTls;
import org.alphadelta.actor.machine.HolderRoute;
import org.alphadelta.actor.machine.Membership;
import org.alphadelta.actor.machine.MembershipSettings;
import org.alphadelta.actor.node.Node;
import org.alphadelta.actor.node.SeatReport;
import org.alphadelta.actor.node.ValidatorPort;
import org.alphadelta.actor.peer.KnownEndpoints;
import org.alphadelta.cli.CliContext;
import org.alphadelta.cli.HomeFiles;
import org.alphadelta.cluster.ClusterKey;
import org.alphadelta.cluster.ClusterSettings;
import org.alphadelta.cluster.Database;
import org.alphadelta.cluster.HeldSeat;
import org.alphadelta.cluster.MachinePoller;
import org.alphadelta.cluster.Seat;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.cluster.SharedJournal;
import org.alphadelta.config.ConfigException;
import org.alphadelta.config.ConfigKeys;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.genesis.Pins;
import org.alphadelta.home.StartCheck;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.serial.AdnSerialization;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.signing.AnchorFile;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One machine of a validator that has several: runs one node after another in this process. The
 * node of the machine that holds the seat signs, and what it must not forget is in the database;
 * the others follow the chains without the validator's key.
 */
final class ClusteredNode {
  private static final Duration LOOK_EVERY = Duration.ofMillis(100);

  /** A holder that is told to stop waits so long for a moment between votes. */
  private static final Duration LULL = Duration.ofSeconds(3);

  /** Less for a move, which somebody waits for. */
  private static final Duration LULL_OF_MOVE = Duration.ofMillis(400);

  private static final Duration ENDING = Duration.ofSeconds(30);
  private static final Duration REHEARSAL = Duration.ofSeconds(20);

  private final CliContext context;
  private final Pins pins;
  private final NodeProcess.Keys keys;
  private final HomeLayout home;
  private final Disk disk;
  private final NodeConfig holding;
  private final NodeConfig following;
  private final Database database;
  private final SeatCandidate candidate;
  private final MachinePoller machines;
  private final Membership membership;
  private final KnownEndpoints endpoints = new KnownEndpoints();
  private final HolderRoute route = new HolderRoute();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile boolean stopping;

  /** Ends the node that runs. */
  private volatile Runnable stop = () -> {};

  /** What is journaled at the start of the next node that follows. */
  private final AtomicReference<Optional<NodeEvent>> change =
      new AtomicReference<>(Optional.empty());

  private ClusteredNode(
      CliContext context, NodeConfig config, Pins pins, NodeProcess.Keys keys, Disk disk)
      throws IOException, ConfigException, KeyFileException {
    this.context = context;
    this.pins = pins;
    this.keys = keys;
    this.home = HomeFiles.layout(config.home());
    this.disk = disk;
    this.holding = config;
    this.following =
        HomeFiles.config(
            config.home(),
            Map.of(ConfigKeys.ROLE.key(), NodeConfig.NodeRole.OBSERVER.label()),
            context);
    this.database = new Database(ClusterSettings.of(config));
    MembershipSettings finding = ClusterSettings.membership(config.settings());
    PortCheck.requireFree(config);
    KeyPair clusterKey = ClusterKey.read(config);
    MachinePoller.Identity identity =
        new MachinePoller.Identity(
            keys.node().publicKey(),
            keys.validator().orElseThrow().publicKey(),
            clusterKey.publicKey());
    database.requireUsable(home, identity);
    this.machines = new MachinePoller(database, home, identity, this::say);
    LoggerFactory.getILoggerFactory(); // before two actor systems race to set it up
    this.membership =
        new Membership(
            finding,
            ActorSystemSetup.create(
                AdnSerialization.ofMessages(),
                new ClusterTls.Identity(NodeTls.of(clusterKey), clusterKey.publicKey())),
            machines,
            route,
            this::say);
    this.candidate =
        new SeatCandidate(
            NodeStorage.local(disk, home, config),
            database,
            machines,
            keys.validator().orElseThrow().publicKey(),
            this::say);
    Runtime.getRuntime().addShutdownHook(new Thread(this::stop, "stop"));
  }

  /** Runs until the process has to end; returns the exit code. The caller holds the home's lock. */
  static int run(CliContext context, NodeConfig config, Pins pins, NodeProcess.Keys keys, Disk disk)
      throws IOException, ConfigException, KeyFileException {
    return new ClusteredNode(context, config, pins, keys, disk).run();
  }

  private void stop() {
    stopping = true;
    if (!ended.isDone()) {
      stop.run();
      ended.completeOnTimeout(false, ENDING.toSeconds(), TimeUnit.SECONDS).join();
    }
  }

  /** A signal may have come before this node. */
  private void onStop(Runnable end) {
    stop = end;
    if (stopping) {
      end.run();
    }
  }

  private int run() throws IOException {
    Thread rehearsal = Thread.ofPlatform().daemon().name("rehearsal").start(this::rehearse);
    try (membership;
        machines) {
      return takeTurns();
    } finally {
      ended.complete(true);
      await(rehearsal);
    }
  }

  /** It writes in the home, whose lock ends with this run. */
  private static void await(Thread rehearsal) {
    try {
      rehearsal.join(REHEARSAL);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void rehearse() {
    JournalWarmUp.run(database);
    try {
      ConsensusWarmUp.run(
          pins.network(), home.follower().records().resolve("rehearsal"), context.shell().random());
    } catch (IOException e) {
      say("will be slow at its first vote: " + e.getMessage());
    }
  }

  private int takeTurns() throws IOException {
    while (true) {
      AtomicReference<SeatCandidate.@Nullable Taken> taken = new AtomicReference<>();
      Optional<Node.Stop> end = unlessStopping(follow(taken));
      SeatCandidate.Taken now = taken.get();
      if (end.isEmpty() && now != null) {
        try (HeldSeat seat = now.seat()) {
          end = unlessStopping(hold(now));
        }
      }
      if (end.isPresent()) {
        end.filter(why -> why.exitCode() != ExitCode.DONE).ifPresent(why -> say(why.line()));
        return end.get().exitCode();
      }
    }
  }

  /** A process that was told to stop begins no other node. */
  private Optional<Node.Stop> unlessStopping(Optional<Node.Stop> end) {
    return end.isEmpty() && stopping
        ? Optional.of(new Node.Stop(ExitCode.DONE, "told to stop"))
        : end;
  }

  /** Follows until this machine has taken the seat, or has to ask its peers anew. */
  private Optional<Node.Stop> follow(AtomicReference<SeatCandidate.@Nullable Taken> taken)
      throws IOException {
    HomeLayout own = home.follower();
    if (disk.list(own.journal()).isEmpty() && !disk.exists(own.journalAnchor())) {
      AnchorFile.create(disk, own, JournalAnchor.EMPTY.canonical()).close();
    }
    List<String> recovered = StartCheck.run(disk, own);
    MemberHeights heights = machines.nextHeights();
    long began = MonotonicClock.system().millis();
    ValidatorPort holder = route.follows();
    NodeIncarnation turn =
        new NodeIncarnation(
            new NodeProcess(
                new NodeProcess.Definition(context, following, pins),
                new NodeProcess.Keys(keys.node(), Optional.empty(), keys.self()),
                NodeStorage.local(disk, own, following)
                    .among(
                        new NodeStorage.OtherMachines(
                            report(change.getAndSet(Optional.empty())),
                            heights,
                            SharedBlocks.NONE,
                            endpoints,
                            node -> holder)),
                Ed25519.verifier(),
                journaling -> (node, environment) -> Optional.empty()));
    onStop(() -> turn.over("told to stop"));
    return turn.run(
        recovered,
        () -> {
          taken.set(candidate.take(heights, began));
          turn.over("this machine has taken the seat, or asks its peers anew where they are");
        });
  }

  private SeatReport report(Optional<NodeEvent> news) {
    return new SeatReport(() -> Optional.of(machines.status()), news);
  }

  /** Signs until the seat is lost. */
  private Optional<Node.Stop> hold(SeatCandidate.Taken taken) throws IOException {
    HeldSeat seat = taken.seat();
    SharedHome shared = taken.shared();
    try {
      shared.putFollowedAside(keys.validator().orElseThrow().publicKey());
      List<String> recovered =
          StartCheck.run(shared.disk(), home, new SharedJournal(seat), shared.blocks());
      say("holds the seat at epoch " + seat.seat().epoch());
      MemberHeights heights = machines.nextHeights();
      NodeIncarnation turn = new NodeIncarnation(validator(taken, heights));
      BiConsumer<Duration, String> leave =
          (patience, why) ->
              heights
                  .nextLull()
                  .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                  .thenRunAsync(() -> turn.over(why));
      onStop(() -> leave.accept(LULL, "told to stop"));
      seat.lost().thenAccept(why -> turn.over("the seat is lost"));
      Optional<Node.Stop> end = turn.run(recovered, () -> watch(seat, leave));
      end.ifPresent(why -> requireHeld(seat, why));
      seat.giveUp();
      say("has given up the seat");
      change.set(
          Optional.of(new NodeEvent.SeatLost(database.machine(), seat.seat().epoch(), "given up")));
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

  /** A node that fails because its epoch is over does not end the process. */
  private static void requireHeld(HeldSeat seat, Node.Stop why) {
    if (why.exitCode() != ExitCode.DONE) {
      // What looks wrong to a holder may be its successor's: signatures of its own key above all.
      seat.check();
    }
    if (why.exitCode() == ExitCode.UNREACHABLE) {
      throw seat.lose("a write of the journal has failed");
    }
  }

  private void lost(long epoch, String why) {
    say("has lost the seat (" + why + ") and follows");
    change.set(Optional.of(new NodeEvent.SeatLost(database.machine(), epoch, why)));
  }

  private NodeProcess validator(SeatCandidate.Taken taken, MemberHeights heights) {
    Seat seat = taken.seat().seat();
    return new NodeProcess(
        new NodeProcess.Definition(context, holding, pins),
        keys,
        new NodeStorage(
            taken.shared().disk(),
            home,
            SharedJournal.settings(database, Optional.of(seat)),
            new NodeStorage.OtherMachines(
                report(
                    Optional.of(
                        new NodeEvent.SeatTaken(database.machine(), seat.epoch(), taken.reason()))),
                heights,
                taken.shared().blocks(),
                endpoints,
                route::signs)),
        Ed25519.verifier(),
        journaling -> Upgrades.succession(journaling, context::runs));
  }

  private void watch(HeldSeat seat, BiConsumer<Duration, String> leave)
      throws InterruptedException {
    while (true) {
      machines.requireFit();
      if (machines.secondPrimary().isPresent()) {
        seat.giveUp();
      }
      if (seat.check()) {
        leave.accept(LULL_OF_MOVE, "an operator has moved the seat");
      }
      Thread.sleep(LOOK_EVERY);
    }
  }

  private void say(String what) {
    context.shell().say("adn: " + what);
  }
}
