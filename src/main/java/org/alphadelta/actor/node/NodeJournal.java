package org.alphadelta.actor.node;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.JournaledBehavior;
import org.alphadelta.actor.LocalMessage;
import org.alphadelta.actor.WithTimers;
import org.alphadelta.actor.chain.ChainPair;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.signing.SigningFolder;

/**
 * Journals each start and stop of the node, its conditions, inherited accounts, and changes to the
 * files in {@code signing/}, which prevent double signing. It polls that directory, so it also sees
 * changes that an operator made while the node was stopped.
 */
final class NodeJournal extends JournaledBehavior<NodeJournal.Command, NodeEvent, NodeHistory> {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  sealed interface Command extends LocalMessage {}

  /**
   * Checks the signing state files for changes that must be journaled. The first poll also journals
   * that the node has started.
   */
  private record Poll() implements Command {}

  /** Conditions have started, changed or ended. */
  record Conditions(List<NodeEvent> events) implements Command {}

  /** Journals a chain's inherited accounts, unless that is done, and then lets the chain run. */
  record Inherited(NodeEvent.AccountsInherited event, ActorRef<ChainPair.Command> replyTo)
      implements Command {}

  /** The process is about to exit. The reply is sent once the stop is journaled. */
  record Ending(int exitCode, String reason, ActorRef<Done> replyTo) implements Command {}

  private final ActorContext<Command> context;
  private final NodeSetup setup;
  private final SigningFolder signing;
  private boolean started;
  private boolean ended;

  /** Returns this actor's initial state, to which the events of its journal stream are applied. */
  static Journaled<NodeEvent, NodeHistory> start() {
    return Journaled.start(Streams.NODE, NodeHistory.EMPTY, NodeHistory::after);
  }

  static Behavior<Command> create(NodeSetup setup) {
    return WithTimers.setup((context, timers) -> new NodeJournal(context, timers, setup));
  }

  private NodeJournal(
      ActorContext<Command> context, TimerScheduler<Command> timers, NodeSetup setup) {
    super(start(), setup.journaling());
    this.context = context;
    this.setup = setup;
    this.signing = new SigningFolder(setup.environment().home());
    timers.startTimerWithFixedDelay(new Poll(), POLL_INTERVAL);
  }

  @Override
  protected void recovered(NodeHistory state) {
    context.getSelf().tell(new Poll());
  }

  @Override
  protected Effect<Linked<NodeEvent>, Journaled<NodeEvent, NodeHistory>> onCommand(
      Journaled<NodeEvent, NodeHistory> journal, Command command) {
    // Other actors may still change files during shutdown. The next process journals those
    // changes.
    List<NodeEvent> events = ended ? new ArrayList<>() : newEvents(journal.state());
    return switch (command) {
      case Poll poll -> persist(journal, events, after -> {});
      case Conditions conditions -> {
        if (!ended) {
          events.addAll(conditions.events());
        }
        yield persist(journal, events, after -> {});
      }
      case Inherited(NodeEvent.AccountsInherited event, var replyTo) -> {
        if (ended) {
          yield Effect().none();
        }
        if (!journal.state().records(event)) {
          events.add(event);
        }
        yield persist(journal, events, after -> replyTo.tell(new ChainPair.Run(event.kind())));
      }
      case Ending ending -> {
        if (!ended) {
          ended = true;
          var stopped = new NodeEvent.NodeStopped(ending.exitCode(), ending.reason());
          if (setup.start().seat().change().orElse(null) instanceof NodeEvent.SeatTaken taken) {
            events.add(new NodeEvent.SeatLost(taken.machine(), taken.epoch(), stopped.cause()));
          }
          events.add(stopped);
        }
        yield persist(journal, events, after -> ending.replyTo().tell(Done.getInstance()));
      }
    };
  }

  /**
   * Returns the events that are not journaled yet: the node's start (on the first call) and changes
   * to the signing state files. The start is therefore always journaled before the stop, even if
   * the stop was requested during the journal's replay.
   */
  private List<NodeEvent> newEvents(NodeHistory history) {
    List<NodeEvent> events = new ArrayList<>();
    if (!started) {
      started = true;
      if (history.last().isEmpty()) {
        events.add(new NodeEvent.JournalBegan(setup.start().before()));
      }
      events.add(
          new NodeEvent.NodeStarted(
              setup.build(),
              setup.version(),
              setup.start().configuration(),
              history.lastEnd(setup.start().seat().change()),
              setup.start().recovered(),
              setup.start().changedSettings().get()));
      setup.start().seat().change().ifPresent(events::add);
      events.addAll(history.interruptions());
    }
    events.addAll(history.changes(signing.entries()));
    return events;
  }
}
