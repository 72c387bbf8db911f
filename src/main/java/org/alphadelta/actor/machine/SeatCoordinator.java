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
 * The Akka cluster singleton of a validator that runs on several machines. It collects each
 * machine's status report and shares it with the others. If the signing machine reaches the
 * database but too few other validators, the coordinator moves the seat (the right to sign) to a
 * better connected machine. It persists nothing, because a new coordinator learns everything from
 * the next reports.
 */
public final class SeatCoordinator {
  /** A machine's periodic report. The reply is a {@link MachineAgent.Roster}. */
  public record Report(MachineView view, ActorRef<MachineAgent.Command> replyTo)
      implements ClusterMessage {}

  /** The coordinator forgets a machine whose last status report is older than this. */
  static final Duration FRESH = Duration.ofSeconds(2);

  /**
   * How long the signing machine of a clustered validator may be much worse connected than another
   * of its machines before that machine takes over. The delay lets a new signing machine connect to
   * its peers.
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
