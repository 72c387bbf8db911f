package org.alphadelta.node;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Durations;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.health.ConditionTracker;
import org.alphadelta.health.ConditionTracker.Change;
import org.alphadelta.health.ConditionTracker.Changed;
import org.alphadelta.health.ConditionTracker.Ended;
import org.alphadelta.health.ConditionTracker.Started;
import org.alphadelta.health.HealthSnapshot;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.log.LogCode;
import org.alphadelta.log.LogLine;
import org.alphadelta.runtime.AuditWriter;
import org.alphadelta.store.disk.FreeSpaceCheck;
import org.slf4j.event.Level;

/**
 * Keeps the node's conditions, and reports their starts and ends to the log, the journal and the
 * event stream.
 */
final class ConditionWatch {
  /** How often the root actor evaluates the conditions, besides for each status request. */
  static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ConditionTracker tracker = new ConditionTracker();
  private final Backlog machine;
  private final ActorRef<AuditWriter.Command> audit;
  private final NodeFeed feed;
  private final DutyWatch duties;
  private final MonotonicClock clock;
  private final Map<String, NodeEvent> lasting = new LinkedHashMap<>();
  private Optional<Backlog> validator = Optional.empty();
  private boolean hasDisk = true;

  /**
   * The events that wait until a journal can be written, because a report must not cause a failed
   * write. The node or its term ends soon if that time does not come, and the tracker limits their
   * rate.
   */
  private record Backlog(ActorRef<NodeJournal.Command> journal, List<NodeEvent> unwritten) {
    void add(List<NodeEvent> events, boolean canWrite) {
      unwritten.addAll(events);
      if (canWrite && !unwritten.isEmpty()) {
        journal.tell(new NodeJournal.Happened(List.copyOf(unwritten)));
        unwritten.clear();
      }
    }
  }

  ConditionWatch(
      NodeSetup setup,
      ActorRef<NodeJournal.Command> journal,
      ActorRef<AuditWriter.Command> audit,
      NodeFeed feed) {
    this.audit = audit;
    this.feed = feed;
    this.duties = new DutyWatch(setup);
    this.machine = new Backlog(journal, new ArrayList<>());
    this.clock = setup.peers().ticks();
  }

  /** Returns the watch for missed heights, which gets the same facts. */
  DutyWatch duties() {
    return duties;
  }

  /** While this machine holds the seat, its conditions are the validator's too. */
  void shareWith(Optional<ActorRef<NodeJournal.Command>> journal) {
    validator = journal.map(to -> new Backlog(to, new ArrayList<>(lasting.values())));
  }

  /** Evaluates the facts, and returns the active conditions. */
  List<Condition> update(HealthSnapshot facts, ValidatorNames names) {
    List<NodeEvent> events = new ArrayList<>();
    for (Change change : tracker.update(facts, clock.millis())) {
      log(change, names);
      events.add(event(change));
      switch (events.getLast()) {
        case NodeEvent.ConditionStarted started -> lasting.put(started.key(), started);
        case NodeEvent.ConditionEnded ended -> lasting.remove(ended.key());
        default -> {}
      }
    }
    boolean hasRoom =
        facts.machine().volumes().stream()
            .allMatch(volume -> volume.freeMib() >= FreeSpaceCheck.FLOOR_MIB);
    boolean hadDisk = hasDisk;
    hasDisk = hasRoom && facts.machine().hang().isEmpty();
    if (hasDisk != hadDisk) {
      audit.tell(new AuditWriter.SetPaused(!hasDisk));
    }
    boolean hasDatabase = hasRoom && facts.seat().flatMap(HealthSnapshot.Seat::trouble).isEmpty();
    machine.add(events, hasDisk);
    validator.ifPresent(shared -> shared.add(events, hasDatabase));
    duties.observe(facts, validator.isPresent() ? hasDatabase : hasDisk);
    List<Condition> active = tracker.active();
    feed.evaluated(active, facts.nowMillis());
    return active;
  }

  private static NodeEvent event(Change change) {
    Condition now = change.condition();
    String code = now.code().label();
    return switch (change) {
      case Started started ->
          new NodeEvent.ConditionStarted(
              code,
              now.subject(),
              Math.max(0, now.sinceMillis()),
              now.sentence(),
              now.validators(),
              now.number("height"),
              started.skipped());
      case Changed changed ->
          new NodeEvent.ConditionChanged(code, now.subject(), now.sentence(), now.validators());
      case Ended ended ->
          new NodeEvent.ConditionEnded(code, now.subject(), Optional.of(ended.lastedMillis()));
    };
  }

  private static void log(Change change, ValidatorNames names) {
    Condition now = change.condition();
    if (change instanceof Ended ended) {
      line(LogCode.CONDITION_ENDED, now)
          .log(
              "{} ({}) ended after {}.",
              now.code(),
              now.subject(),
              Durations.text(ended.lastedMillis()));
      return;
    }
    line(change instanceof Started ? LogCode.CONDITION_STARTED : LogCode.CONDITION_CHANGED, now)
        .log(
            "{}: {}. {} See {}",
            now.code(),
            names.in(now.sentence()),
            now.nextStep(),
            now.code().page());
  }

  private static LogLine line(LogCode code, Condition condition) {
    return code.with("condition", condition.code())
        .with("subject", condition.subject())
        .with("severity", condition.severity())
        .at(condition.severity() == Severity.INFO ? Level.INFO : code.level());
  }
}
