package org.alphadelta.app;

import akka.Done;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.app.ClusterWiring.OpenNode;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.cluster.HeldSeat;
import org.alphadelta.node.cluster.JournalTail;
import org.alphadelta.node.cluster.SeatJournal;
import org.alphadelta.node.cluster.SharedJournal;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.node.runtime.JournalAnchorWriter;
import org.alphadelta.node.runtime.Journaling;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.StreamStates;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.Underway;

/**
 * The {@link Term} for one epoch of the seat, with the journal and the anchor that only it uses.
 */
final class HolderTerm {
  private final OpenNode node;
  private final HeldSeat seat;
  private final CompletableFuture<Optional<Stop>> failure = new CompletableFuture<>();
  private final JournalAnchorWriter anchor;
  private final SeatJournal.Binding rows;
  private final Term term;

  /** Checks the validator's files and journal, and prepares the term without beginning it. */
  HolderTerm(OpenNode node, SeatCandidate.Taken taken, JournalTail journal) {
    this.node = node;
    this.seat = taken.seat();
    NodeEnvironment machine = node.setup().environment();
    HomeLayout home = new HomeLayout(machine.home().root());
    try (Underway checking = Underway.beginLongWork("the check of the home")) {
      journal.replayOrReleaseSeat(seat);
      StartCheck.runForSeatTakeover(taken.shared().disk(), home, new SharedJournal(seat))
          .forEach(line -> LogCode.STORAGE_RECOVERED.log(line.detailed()));
    }
    Disk disk =
        new TimedDisk(taken.shared().disk(), machine.metrics().disk(), MonotonicClock.system());
    this.anchor = JournalAnchorWriter.open(disk, home, e -> recordFailure(Stop.of("anchor", e)));
    this.rows = SeatJournal.bind(node.system(), seat);
    Journaling own = node.setup().firstTerm().journaling();
    Journaling shared =
        new Journaling(own.codecs(), own.clock(), anchor, new StreamStates(anchor.current()))
            .withPlace(rows.place())
            .withBlockTimesFrom(own.blocks())
            .withListener(own.listener());
    var event = new NodeEvent.SeatTaken(seat.seat().holder(), seat.seat().epoch(), taken.reason());
    this.term =
        new Term(
            machine.withHome(disk, home),
            shared,
            Upgrades.upgradeActorFactory(shared, node.setup().follow().runs()),
            Optional.of(new Term.Tenure(event, taken.shared().blocks(), seat::isHeld)),
            this::recordFailure);
  }

  Term term() {
    return term;
  }

  HeldSeat seat() {
    return seat;
  }

  /** Records a failure, on any thread. Only the first is kept. */
  void recordFailure(Stop why) {
    failure.complete(Optional.of(why));
  }

  Optional<Stop> failure() {
    return failure.getNow(Optional.empty());
  }

  /** Runs a short action when the term fails, and when its seat is lost. */
  void whenFailedOrSeatLost(Runnable action) {
    failure.thenRun(action);
    seat.whenLost().thenRun(action);
  }

  /** Like {@link OpenNode#endTerm}, and includes the anchor's last write. It may be repeated. */
  CompletableFuture<Done> end(PublicText reason, boolean isFenced) {
    return node.endTerm(reason, isFenced)
        .thenCompose(
            done -> {
              rows.close();
              return anchor.closeAsync();
            });
  }
}
