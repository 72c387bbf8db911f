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
 * The singleton of a validator's cluster: tells each machine what the others see, and moves the
 * seat from a holder that reaches its database and not the other validators. It keeps nothing that
 * the next reports would not tell its successor.
 */
public final class SeatCoordinator {
  /** Answered by {@link MachineAgent.Roster}. */
  public record Report(MachineView view, ActorRef<MachineAgent.Command> replyTo)
      implements ClusterMessage {}

  /** A report says nothing of the present after this time. */
  static final Duration FRESH = Duration.ofSeconds(2);

  /** For a new holder to connect to its peers. */
  static final Duration PATIENCE = Duration.ofSeconds(5);

  private record Heard(Report report, long atMillis) {}

  private record Outdone(long epoch, long sinceMillis) {}

  private final MachinePort machine;
  private final MonotonicClock clock;
  private final Map<String, Heard> heard = new TreeMap<>();
  private Optional<Outdone> outdone = Optional.empty();

  /** Blocks while it moves the seat. */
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
    heard.put(report.view().name(), new Heard(report, now));
    heard.values().removeIf(one -> now - one.atMillis() > FRESH.toMillis());
    List<Report> reports = heard.values().stream().map(Heard::report).toList();
    if (report.view().holds()) {
      judge(report.view(), reports, now);
    }
    report.replyTo().tell(new MachineAgent.Roster(reports, machine.view().name()));
    return Behaviors.same();
  }

  private void judge(MachineView holder, List<Report> reports, long now) {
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
