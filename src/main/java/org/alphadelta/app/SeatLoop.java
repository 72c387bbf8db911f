package org.alphadelta.app;

import akka.Done;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import org.alphadelta.app.ClusterWiring.OpenNode;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.Stopping;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.cluster.HeldSeat;
import org.alphadelta.node.cluster.JournalTail;
import org.alphadelta.node.cluster.MachinePoller;
import org.alphadelta.node.cluster.SeatHandoff;
import org.alphadelta.node.cluster.SeatJournal;
import org.alphadelta.node.cluster.SeatLost;
import org.alphadelta.node.cluster.SeatRequests;
import org.alphadelta.node.cluster.machine.Machines;
import org.alphadelta.node.root.Node;
import org.alphadelta.node.runtime.Hang;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.operator.access.OperatorErrors;
import org.alphadelta.storage.disk.Underway;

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
final class SeatLoop {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /**
   * A holder that has handed the seat over waits this long before it reconnects or exits. Its
   * handshakes would keep the new holder and its peers busy.
   */
  private static final Duration NEW_HOLDER_FIRST = Duration.ofSeconds(1);

  /** A term that takes longer to end does not delay the next holder. The database fences it. */
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final OpenNode node;
  private final NodeShutdown shutdown;
  private final SeatCandidate candidate;
  private final MachinePoller machines;
  private final Machines others;
  private final JournalTail journal;
  private final Thread thread = Thread.ofPlatform().daemon().name("seat").unstarted(this::run);
  private final Semaphore wakeUps = new Semaphore(0);
  private final CompletableFuture<Done> ended = new CompletableFuture<>();
  private volatile boolean stopping;

  /** Whether the thread waits for the seat. Only then may it be interrupted. */
  private boolean isCandidate;

  SeatLoop(
      OpenNode node,
      SeatCandidate candidate,
      MachinePoller machines,
      Machines others,
      JournalTail journal) {
    this.node = node;
    this.shutdown = node.shutdown();
    this.candidate = candidate;
    this.machines = machines;
    this.others = others;
    this.journal = journal;
  }

  /**
   * Runs until the node stops. After {@code signal}, a holder picks a moment that costs no vote.
   */
  void start(CompletionStage<Done> signal) {
    SeatJournal.startPlugin(node.system());
    shutdown.delayUntil(ended);
    shutdown.onBegin(this::stop);
    signal.thenRun(this::stop);
    thread.start();
  }

  private synchronized void stop() {
    stopping = true;
    machines.markStopping();
    wakeUps.release();
    if (isCandidate) {
      // The reason comes first, because an interrupted read looks like a failure of the disk.
      shutdown.begin(NodeShutdown.externalStopReason());
      thread.interrupt();
    }
  }

  private synchronized void setInterruptibleOrThrowIfStopping(boolean waits)
      throws InterruptedException {
    isCandidate = waits;
    if (stopping || shutdown.hasBegun()) {
      throw new InterruptedException();
    }
  }

  private void run() {
    try {
      while (true) {
        setInterruptibleOrThrowIfStopping(true);
        SeatCandidate.Taken taken = candidate.awaitAndTakeSeat();
        try (HeldSeat seat = taken.seat()) {
          setInterruptibleOrThrowIfStopping(false);
          seat.whenLost().thenAccept(this::logLoss);
          prepareHolderTerm(taken).ifPresent(this::runAsHolderThenStandby);
        }
      }
    } catch (InterruptedException e) {
      shutdown.begin(NodeShutdown.externalStopReason());
    } catch (RuntimeException | Error failure) {
      shutdown.begin(reasonOf(failure));
    } finally {
      ended.complete(Done.getInstance());
    }
  }

  /** The standby's term goes on meanwhile, because it uses other files. */
  private Optional<HolderTerm> prepareHolderTerm(SeatCandidate.Taken taken) {
    try {
      return Optional.of(new HolderTerm(node, taken, journal));
    } catch (RuntimeException failure) {
      stopUnlessSeatLost(taken.seat(), reasonOf(failure));
      return Optional.empty();
    }
  }

  /** Replaces the standby's term with the holder's, and in the end with a standby's again. */
  private void runAsHolderThenStandby(HolderTerm holder) {
    HeldSeat seat = holder.seat();
    String successor = SeatHandoff.ANY;
    try {
      if (awaitTermEnd(node.endTerm(PublicText.of("taking the seat"), false))) {
        successor = runTermUntilHandover(holder);
      }
    } catch (RuntimeException failure) {
      holder.recordFailure(reasonOf(failure));
    }
    holder.failure().ifPresent(why -> stopUnlessSeatLost(seat, why));
    Optional<PublicText> lost = seat.whyLost();
    PublicText reason = lost.orElse(handoverReason(successor));
    if (lost.isEmpty()) {
      handOver(holder, successor, reason);
      if (!shutdown.hasBegun() && !SeatHandoff.ANY.equals(successor)) {
        Uninterruptibles.sleepUninterruptibly(NEW_HOLDER_FIRST);
      }
    }
    if (awaitTermEnd(holder.end(reason, true))) {
      beginTerm(node.setup().firstTerm());
    }
  }

  private void beginTerm(Term term) {
    machines.resetForNewTerm();
    node.system().tell(new Node.BeginTerm(term));
  }

  /** Begins the holder's term, and returns the next holder when the term should end. */
  private String runTermUntilHandover(HolderTerm holder) {
    HeldSeat seat = holder.seat();
    seat.pollMoveRequest();
    LogCode.SEAT_TAKEN.log("this machine holds the seat at epoch " + seat.seat().epoch());
    holder.whenFailedOrSeatLost(wakeUps::release);
    beginTerm(holder.term());
    Runnable unbind =
        others.serveAdminRequests(seat.seat().epoch(), seat::isHeld, node.admin()::handleForwarded);
    try {
      SeatRequests.moveToJournal(seat, node.admin()::auditAsHolder);
      SeatHandoff handoff = new SeatHandoff(MonotonicClock.system());
      while (holder.failure().isEmpty() && !shutdown.hasBegun()) {
        Optional<String> successor = chooseSuccessorIfHandoverDue(holder, handoff);
        if (successor.isPresent()) {
          return successor.get();
        }
        if (Uninterruptibles.tryAcquireUninterruptibly(wakeUps, POLL_INTERVAL)) {
          wakeUps.drainPermits();
        }
      }
      return SeatHandoff.ANY;
    } finally {
      machines.heights().setBlockListener(() -> {});
      unbind.run();
    }
  }

  /**
   * Returns the next holder if it is time to hand the seat over, because of a move, a signal or a
   * key that cannot sign. Throws {@link SeatLost} if it is too late for that.
   */
  private Optional<String> chooseSuccessorIfHandoverDue(HolderTerm holder, SeatHandoff handoff) {
    HeldSeat seat = holder.seat();
    machines.rethrowPollFailure();
    Optional<PublicText> second = machines.describeSecondPrimary();
    if (second.isPresent()) {
      seat.release();
      throw seat.closeAsLost(second.get());
    }
    boolean stop = stopping;
    boolean leaving = seat.pollMoveRequest() || stop;
    Optional<String> obstacle = machines.whyKeysCannotSign();
    List<SeatHandoff.Standby> standbys =
        leaving || obstacle.isPresent() ? seat.readStandbys(machines::isRunning) : List.of();
    Optional<String> able = handoff.chooseStandbyIfCannotSign(obstacle.isPresent(), standbys);
    if (able.isPresent()) {
      LogCode.SEAT_MOVED.log(
          "moving the seat to machine {}, because {}", able.get(), obstacle.orElseThrow());
      return able;
    }
    MemberHeights heights = machines.heights();
    heights.setBlockListener(leaving ? wakeUps::release : () -> {}); // a lull begins with a block
    return handoff.chooseSuccessor(
        stop, standbys, heights.isGoodTimeForHandover(holder.term().keys().orElseThrow()));
  }

  private PublicText handoverReason(String successor) {
    if (shutdown.hasBegun()) {
      return shutdown.await().why();
    }
    return stopping
        ? NodeShutdown.externalStopReason().why()
        : PublicText.of("handing the seat to machine %s", PublicText.vouchFor(successor));
  }

  /** Ends the term while it can still write, and then gives the seat up. */
  private void handOver(HolderTerm holder, String successor, PublicText reason) {
    LogCode.SEAT_LEAVING.log("this machine stops signing, to hand the seat over");
    waitAtMost(PATIENCE, holder.end(reason, false));
    try (HeldSeat seat = holder.seat()) {
      holder.failure().ifPresent(why -> stopUnlessSeatLost(seat, why)); // its last writes count too
      seat.releaseTo(successor);
      LogCode.SEAT_GIVEN_UP.log("this machine has given up the seat");
    } catch (SeatLost logged) {
      // The seat is free all the same.
    }
  }

  /** Without the seat, a failure may come from the next holder's work, or from a restore. */
  private void stopUnlessSeatLost(HeldSeat seat, Stop why) {
    if (why.exitCode() == ExitCode.UNREACHABLE) {
      var unused = seat.closeAsLost(why.why());
    } else if (seat.isHeld()) {
      shutdown.begin(why);
    }
  }

  private static Stop reasonOf(Throwable failure) {
    if (failure instanceof Stopping own) {
      return new Stop(own.exitCode(), own.kind().withDetails(failure));
    }
    OperatorError told = OperatorErrors.of(failure);
    return new Stop(told.exitCode(), String.join("; ", told.lines()));
  }

  /**
   * Waits until a term has ended and nothing is stuck, so that the next term may begin. Returns
   * false if the node stops instead, as it must if a disk or an actor hangs for good.
   */
  private boolean awaitTermEnd(CompletableFuture<Done> end) {
    // The watchdog sees no other sign of a term's actor that never stops.
    try (Underway ending = Underway.beginActorWork("term")) {
      while (!end.isDone() && continueOrStopIfHung()) {
        waitAtMost(POLL_INTERVAL, end);
      }
    }
    while (node.setup().watchdog().whyStuck().isPresent() && continueOrStopIfHung()) {
      Uninterruptibles.sleepUninterruptibly(POLL_INTERVAL);
    }
    return continueOrStopIfHung();
  }

  private boolean continueOrStopIfHung() {
    Optional<Hang> fatal = node.setup().watchdog().worstHang().filter(Hang::needsRestart);
    if (fatal.isPresent()) {
      shutdown.begin(
          new Stop(
              ExitCode.FAILURE,
              PublicText.of(
                  "the node cannot change its role, because %s. See %s",
                  PublicText.vouchFor(fatal.get().sentence()),
                  PublicText.vouchFor(ConditionCode.NODE_STUCK.runbookPath()))));
    }
    return !stopping && !shutdown.hasBegun();
  }

  private static void waitAtMost(Duration timeout, CompletableFuture<Done> end) {
    try {
      Uninterruptibles.getUninterruptibly(end, timeout);
    } catch (ExecutionException | TimeoutException late) {
      // The caller goes on either way.
    }
  }

  private void logLoss(PublicText why) {
    if (machines.recordSeatLoss(why.toString())) {
      LogCode.SEAT_LOST.log(
          "this machine has lost the seat ({}) and now follows the chains without signing",
          why.detailed());
    }
  }
}
