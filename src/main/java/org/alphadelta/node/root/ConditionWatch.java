package org.alphadelta.node.root;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Durations;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.chain.ValidatorNames;
import org.alphadelta.core.condition.Condition;
import org.alphadelta.core.condition.Severity;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogLine;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.node.health.ConditionTracker;
import org.alphadelta.node.health.ConditionTracker.Change;
import org.alphadelta.node.health.ConditionTracker.Changed;
import org.alphadelta.node.health.ConditionTracker.Ended;
import org.alphadelta.node.health.ConditionTracker.Started;
import org.alphadelta.node.health.HealthSnapshot;
import org.alphadelta.node.runtime.AuditWriter;
import org.alphadelta.node.runtime.Observed;
import org.alphadelta.node.runtime.Watchdog;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.slf4j.event.Level;

/**
 * Keeps the node's conditions, and reports their starts and ends to the log, the journal and the
 * event stream.
 */
final class ConditionWatch {
  /** How often the root actor evaluates the conditions, besides for each status request. */
  static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ConditionTracker tracker = new ConditionTracker();
  private final ActorRef<NodeJournal.Command> journal;
  private final ActorRef<AuditWriter.Command> audit;
  private final NodeFeed feed;
  private final DutyWatch duties;
  private final MonotonicClock clock;
  private final InstantSource wall;
  private final Watchdog watchdog;
  private boolean hasDisk = true;

  /**
   * The events that wait until the journal can be written, because a report must not cause a failed
   * write. The node ends soon if that time does not come, and the tracker limits their rate.
   */
  private final List<Observed<NodeEvent>> unwritten = new ArrayList<>();

  ConditionWatch(
      NodeSetup setup,
      ActorRef<NodeJournal.Command> journal,
      ActorRef<AuditWriter.Command> audit,
      NodeFeed feed) {
    this.audit = audit;
    this.feed = feed;
    this.duties = new DutyWatch(setup, journal);
    this.journal = journal;
    this.clock = setup.peers().ticks();
    this.wall = setup.journaling().clock();
    this.watchdog = setup.watchdog();
  }

  /** Returns the watch for missed heights. */
  DutyWatch duties() {
    return duties;
  }

  Observed<NodeEvent> stampWithCurrentTime(NodeEvent event) {
    return new Observed<>(event, wall.millis());
  }

  /**
   * Writes all that still waits, because the trouble that has held it back may be why the node
   * stops.
   */
  void flushBeforeStop(ValidatorNames names) {
    watchdog.queueOngoingSlownessAsCondition();
    unwritten.addAll(logAndCreateEvents(drainWatchdogConditions(), names));
    flush();
  }

  private void flush() {
    if (!unwritten.isEmpty()) {
      journal.tell(new NodeJournal.Happened(List.copyOf(unwritten)));
      unwritten.clear();
    }
  }

  /** Evaluates the facts, and returns the active conditions. */
  List<Condition> evaluateAndReport(HealthSnapshot facts, ValidatorNames names) {
    List<Change> changes = drainWatchdogConditions();
    changes.addAll(tracker.evaluateAndListChanges(facts, clock.millis()));
    unwritten.addAll(logAndCreateEvents(changes, names));
    boolean hasRoom =
        facts.machine().volumes().stream()
            .allMatch(volume -> volume.freeMib() >= FreeSpaceCheck.FLOOR_MIB);
    boolean hadDisk = hasDisk;
    hasDisk = hasRoom && facts.machine().hang().isEmpty();
    if (hasDisk != hadDisk) {
      audit.tell(new AuditWriter.SetPaused(!hasDisk));
    }
    if (hasDisk) {
      flush();
    }
    duties.setJournalWritable(hasDisk);
    List<Condition> active = tracker.active();
    feed.updateConditions(active, facts.nowMillis());
    return active;
  }

  private List<Change> drainWatchdogConditions() {
    List<Change> changes = new ArrayList<>();
    watchdog
        .takePastConditions()
        .forEach(past -> changes.addAll(tracker.toRateLimitedStartAndEnd(past, clock.millis())));
    return changes;
  }

  /** Logs the changes, and returns their events. */
  private List<Observed<NodeEvent>> logAndCreateEvents(List<Change> changes, ValidatorNames names) {
    List<Observed<NodeEvent>> events = new ArrayList<>();
    for (Change change : changes) {
      log(change, names);
      NodeEvent.OfCondition event = toEvent(change);
      events.add(new Observed<>(event, Math.max(0, change.atMillis())));
    }
    return events;
  }

  private static NodeEvent.OfCondition toEvent(Change change) {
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
      logLine(LogCode.CONDITION_ENDED, now)
          .log(
              "{} ({}) ended after {}.",
              now.code(),
              now.subject(),
              Durations.format(ended.lastedMillis()));
      return;
    }
    logLine(change instanceof Started ? LogCode.CONDITION_STARTED : LogCode.CONDITION_CHANGED, now)
        .log(
            "{}: {}. {} See {}",
            now.code(),
            names.nameAddressesIn(now.sentence()),
            now.nextStep(),
            now.code().runbookPath());
  }

  private static LogLine logLine(LogCode code, Condition condition) {
    return code.with("condition", condition.code())
        .with("subject", condition.subject())
        .with("severity", condition.severity())
        .atLevel(condition.severity() == Severity.INFO ? Level.INFO : code.level());
  }
}
