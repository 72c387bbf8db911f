package org.alphadelta.app;

import akka.Done;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.alphadelta.actor.AnchorWriter;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.actor.Stop;
import org.alphadelta.actor.StreamStates;
import org.alphadelta.actor.Term;
import org.alphadelta.actor.Watchdog;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.actor.machine.Machines;
import org.alphadelta.actor.node.Node;
import org.alphadelta.app.ClusterLinks.OpenNode;
import org.alphadelta.cli.Failures;
import org.alphadelta.cluster.HeldSeat;
import org.alphadelta.cluster.JournalTail;
import org.alphadelta.cluster.MachinePoller;
import org.alphadelta.cluster.SeatHandoff;
import org.alphadelta.cluster.SeatJournal;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SharedJournal;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.crypto.ValidatorKeys;
import org.alphadelta.home.StartCheck;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.log.LogCode;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.Underway;

/**
 * The thread that turns a cluster's seat into the {@link Term}s of this machine's node.
 *
 * <pre>
 * standby -> holder   this machine has taken the seat, and has checked the validator's files
 * holder  -> standby  it has lost the seat, or has handed it over
 * holder  -> exit     its term has failed although it still had the seat, or the node stops
 * </pre>
 *
 * <p>The seat is never claimed while an earlier term could still write the validator's local files.
 */
final class SeatLoop implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * A holder waits this long before it exits. On a shared host, its restart would delay the new
   * holder.
   */
  private static final Duration NEW_HOLDER_FIRST = Duration.ofSeconds(2);

  /** A term that takes longer to end does not delay the next holder. The database fences it. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private static final Stop TOLD_TO_STOP = new Stop(ExitCode.DONE, "told to stop");

  private final SeatCandidate candidate;
  private final MachinePoller machines;
  private final Machines others;
  private final JournalTail journal;
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile boolean stopping;

  /**
   * The thread while it waits for the seat, which is the only time at which it may be interrupted.
   */
  private Optional<Thread> waiting = Optional.empty();

  private volatile Optional<OpenNode> started = Optional.empty();

  SeatLoop(SeatCandidate candidate, MachinePoller machines, Machines others, JournalTail journal) {
    this.candidate = candidate;
    this.machines = machines;
    this.others = others;
    this.journal = journal;
  }

  void start(OpenNode node) {
    started = Optional.of(node);
    SeatJournal.load(node.system());
    node.shutdown().after(ended);
    node.shutdown().onBegin(this::stop);
    Thread.ofPlatform().daemon().name("seat").start(() -> run(node));
  }

  /** Stops the node. A holder first waits for a moment at which that costs no vote. */
  synchronized void stop() {
    stopping = true;
    machines.stopping();
    waiting.ifPresent(
        thread -> {
          thread.interrupt();
          started.orElseThrow().shutdown().begin(TOLD_TO_STOP);
        });
  }

  private synchronized void setWaiting(boolean waits) throws InterruptedException {
    waiting = Optional.of(Thread.currentThread()).filter(any -> waits);
    if (stopping) {
      throw new InterruptedException();
    }
  }

  private void run(OpenNode node) {
    try {
      while (true) {
        setWaiting(true);
        SeatCandidate.Taken taken = candidate.take();
        try (HeldSeat seat = taken.seat()) {
          setWaiting(false);
          hold(node, taken);
        }
      }
    } catch (InterruptedException e) {
      node.shutdown().begin(TOLD_TO_STOP);
    } catch (DiskFailure e) {
      node.shutdown().begin(ExitCode.SAFETY_STOP, String.valueOf(e.getMessage()));
    } catch (RuntimeException e) {
      OperatorError told = Failures.told(e);
      node.shutdown()
          .begin(
              told.exitCode(), String.join("; ", told.lines()).replaceFirst("^safety stop: ", ""));
    } finally {
      ended.complete(Done.getInstance());
    }
  }

  private void hold(OpenNode node, SeatCandidate.Taken taken) throws InterruptedException {
    HeldSeat seat = taken.seat();
    seat.lost().thenAccept(this::lost);
    HomeLayout home = new HomeLayout(node.setup().environment().home().root());
    try {
      try (Underway checking = Underway.longWork("the check of the home")) {
        journal.requireReadable(seat);
        StartCheck.ofTerm(taken.shared().disk(), home, new SharedJournal(seat))
            .forEach(LogCode.STORAGE_RECOVERED::log);
      }
      sign(node, taken, home);
    } catch (RuntimeException failure) {
      // The failure may come from the next holder's work, or from a restore of the database.
      if (!(failure instanceof SeatLost) && isHeld(seat)) {
        throw failure;
      }
    }
  }

  private void sign(OpenNode node, SeatCandidate.Taken taken, HomeLayout home)
      throws InterruptedException {
    HeldSeat seat = taken.seat();
    NodeEnvironment machine = node.setup().environment();
    Disk disk =
        new TimedDisk(taken.shared().disk(), machine.metrics().disk(), MonotonicClock.system());
    CompletableFuture<Stop> failure = new CompletableFuture<>();
    AnchorWriter anchor =
        AnchorWriter.open(disk, home, e -> failure.complete(Stop.of("anchor", e)));
    SeatJournal.Binding rows = SeatJournal.bind(node.system(), seat);
    try {
      Journaling own = node.setup().firstTerm().journaling();
      Journaling shared =
          new Journaling(own.codecs(), own.clock(), anchor, new StreamStates(anchor.current()))
              .at(rows.place())
              .withListener(own.listener());
      var event =
          new NodeEvent.SeatTaken(seat.seat().holder(), seat.seat().epoch(), taken.reason());
      Term term =
          new Term(
              machine.at(disk, home),
              shared,
              Upgrades.succession(shared, node.setup().follow().runs()),
              Optional.of(new Term.Tenure(event, taken.shared().blocks(), () -> isHeld(seat))),
              failure::complete);
      await(node, endTerm(node, "", false));
      seat.check();
      LogCode.SEAT_TAKEN.log("this machine holds the seat at epoch " + event.epoch());
      machines.newTerm();
      node.system().tell(new Node.BeginTerm(term));
      serve(node, seat, failure, anchor);
    } finally {
      CompletableFuture<Done> end =
          endTerm(node, seat.lost().toCompletableFuture().getNow("it has failed"), true);
      await(node, end);
      rows.close();
      anchor.close();
      await(node, end); // the anchor's last write may hang too
      machines.newTerm();
      node.system().tell(new Node.BeginTerm(node.setup().firstTerm()));
    }
  }

  /**
   * Runs a holder's term to its end, and gives the seat up. Throws {@link SeatLost} if that is lost
   * first.
   */
  private void serve(
      OpenNode node, HeldSeat seat, CompletableFuture<Stop> failure, AnchorWriter anchor)
      throws InterruptedException {
    Runnable unbind = others.serve(seat.seat().epoch(), () -> isHeld(seat), node.admin()::answer);
    String successor;
    try {
      successor = awaitHandoff(node, seat, failure);
      if (failure.isDone()) {
        seat.check();
        node.shutdown().begin(failure.join());
      }
    } finally {
      unbind.run();
    }
    LogCode.SEAT_LEAVING.log("this machine stops signing, to hand the seat over");
    String reason =
        node.shutdown().hasBegun()
            ? node.shutdown().await().reason()
            : stopping ? TOLD_TO_STOP.reason() : "handing the seat to machine " + successor;
    if (ends(endTerm(node, reason, false), PATIENCE)) {
      anchor.close();
    }
    seat.giveUpTo(successor);
    seat.close();
    LogCode.SEAT_GIVEN_UP.log("this machine has given up the seat");
    if (stopping && !SeatHandoff.ANY.equals(successor)) {
      Thread.sleep(NEW_HOLDER_FIRST);
    }
  }

  private static CompletableFuture<Done> endTerm(OpenNode node, String reason, boolean isFenced) {
    CompletableFuture<Done> done = new CompletableFuture<>();
    node.system().tell(new Node.EndTerm(reason, isFenced, () -> done.complete(Done.getInstance())));
    return done;
  }

  private static boolean ends(CompletableFuture<Done> work, Duration timeout) {
    try {
      Uninterruptibles.getUninterruptibly(work, timeout);
      return true;
    } catch (ExecutionException | TimeoutException late) {
      return false;
    }
  }

  /**
   * Waits until nothing of a term runs any more. The node must exit if a disk or an actor hangs for
   * good.
   */
  private void await(OpenNode node, CompletableFuture<Done> end) throws InterruptedException {
    Watchdog watchdog = node.setup().watchdog();
    watchdog
        .await(() -> (ends(end, POLL_INTERVAL) && watchdog.stuck().isEmpty()) || stopping)
        .ifPresent(
            hang ->
                node.shutdown()
                    .begin(
                        ExitCode.FAILURE,
                        "the node cannot change its role, because "
                            + hang.sentence()
                            + ". See "
                            + ConditionCode.NODE_STUCK.page()));
    if (stopping) {
      throw new InterruptedException();
    }
  }

  private void lost(String why) {
    if (machines.lost(why)) {
      LogCode.SEAT_LOST.log(
          "this machine has lost the seat ("
              + why
              + ") and now follows the chains without signing");
    }
  }

  private static boolean isHeld(HeldSeat seat) {
    try {
      seat.check();
      return true;
    } catch (SeatLost lost) {
      return false;
    }
  }

  /**
   * Watches the seat while this machine signs. Returns the next holder when it is time to hand the
   * seat over, because of a move, a shutdown signal or a key that cannot sign. It also returns
   * after a failure.
   */
  private String awaitHandoff(OpenNode node, HeldSeat seat, CompletableFuture<Stop> failure)
      throws InterruptedException {
    SeatHandoff handoff = new SeatHandoff(MonotonicClock.system());
    MemberHeights heights = machines.heights();
    ValidatorKeys validator = node.setup().environment().keys().orElseThrow();
    Semaphore wakeUps = new Semaphore(0);
    seat.lost().thenRun(wakeUps::release);
    failure.thenRun(wakeUps::release);
    while (!failure.isDone() && !node.shutdown().hasBegun()) {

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
      heights.onStored(leaving ? wakeUps::release : () -> {});
      wakeUps.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
      wakeUps.drainPermits();
    }
    return SeatHandoff.ANY;
  }

  /** Waits a moment for the seat to be given up. */
  @Override
  public void close() {
    if (started.isPresent()) {
      ends(ended, PATIENCE);
    }
  }
}
