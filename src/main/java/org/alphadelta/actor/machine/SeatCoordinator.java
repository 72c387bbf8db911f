package org.alphadelta.actor.machine;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.actor.ClusterMessage;
import org.alphadelta.core.MonotonicClock;

/**
 * The cluster singleton of a clustered validator. It shares each machine's view with the others. It
 * also moves the seat (the right to sign) away from a holder that reaches the database but not the
 * other validators. A new coordinator can rebuild all state from the next reports.
 */
public final class SeatCoordinator {
  /** A machine's periodic report. The reply is a {@link MachineAgent.Roster}. */
  public record Report(MachineView view, ActorRef<MachineAgent.Command> replyTo)
      implements ClusterMessage {}

  /** The time after which a report expires. */
  static final Duration FRESH = Duration.ofSeconds(2);

  /**
   * The time that a machine gets to connect to its peers after it starts signing, before it can be
   * replaced for poor connectivity.
   */
  static final Duration PATIENCE = Duration.ofSeconds(5);

  private record Received(Report report, long atMillis) {}

  private record Outdone(long epoch, long sinceMillis) {}

  private final MachinePort machine;
  private final MonotonicClock clock;
  private final Map<String, Received> received = new TreeMap<>();
  private Optional<Outdone> outdone = Optional.empty();

  /**
   * Creates the actor. It blocks on the database while it moves the seat (the right to sign) to
   * another machine.
   */
  static Behavior<Report> create(MachinePort machine, MonotonicClock clock) {
    return Behaviors.setup(
        context -> Behaviors.receiveMessage(new SeatCoordinator(machine, clock)::onReport));
  }

  private SeatCoordinator(MachinePort machine, MonotonicClock clock) {
    this.machine = machine;
    this.clock = clock;
  }

  private Behavior<Report> onReport(Report report) {
    long now = clock.millis();
    received.put(report.view().name(), new Received(report, now));
    received.values().removeIf(one -> now - one.atMillis() > FRESH.toMillis());
    List<Report> reports = received.values().stream().map(Received::report).toList();
    if (report.view().holds()) {
      moveSeatIfIsolated(report.view(), reports, now);
    }
    report.replyTo().tell(new MachineAgent.Roster(reports, machine.view().name()));
    return Behaviors.same();
  }

  private void moveSeatIfIsolated(MachineView holder, List<Report> reports, long now) {
    Optional<MachineView> better =
        reports.stream()
            .map(Report::view)
            .filter(view -> view.outdoes(holder))
            .max(Comparator.comparing(view -> view.hears().orElse(0)));
    Outdone since =
        outdone
            .filter(known -> known.epoch() == holder.epoch())
            .orElse(new Outdone(holder.epoch(), now));
    outdone = better.map(any -> since);
    if (better.isPresent() && now - since.sinceMillis() >= PATIENCE.toMillis()) {
      machine.move(holder.epoch(), better.get().name());
    }
  }
}
