package org.alphadelta.node.root;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.health.DutyLog;
import org.alphadelta.node.health.DutyTracker;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.Observed;
import org.alphadelta.node.runtime.PendingEvents;
import org.alphadelta.node.runtime.WithTimers;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.signing.SigningFolder;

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
  record Happened(List<Observed<NodeEvent>> events) implements Command {}

  /** Journals a chain's inherited accounts, unless that is done, and then lets the chain run. */
  record Inherited(NodeEvent.AccountsInherited event, ActorRef<ChainPair.Command> replyTo)
      implements Command {}

  /** The process is about to exit. The reply is sent once the stop is journaled. */
  record Ending(Observed<NodeEvent> stop, ActorRef<Done> replyTo) implements Command {}

  /** Heights that this validator or another has missed. */
  record Stretches(List<DutyTracker.Stretch> due) implements Command {}

  private final ActorContext<Command> context;
  private final NodeSetup setup;
  private final SigningFolder signing;
  private boolean cleared;
  private boolean started;
  private boolean ended;
  private Optional<DutyLog> duties = Optional.empty();

  /** Returns this actor's initial state, to which the events of its journal stream are applied. */
  static Journaled<NodeEvent, NodeHistory> initialState() {
    return Journaled.initialState(Streams.NODE, NodeHistory.EMPTY, NodeHistory::withEvent);
  }

  static Behavior<Command> create(NodeSetup setup) {
    return WithTimers.setup((context, timers) -> new NodeJournal(context, timers, setup));
  }

  private NodeJournal(
      ActorContext<Command> context, TimerScheduler<Command> timers, NodeSetup setup) {
    super(initialState(), setup.journaling());
    this.context = context;
    this.setup = setup;
    this.signing = new SigningFolder(setup.environment().home());
    timers.startTimerWithFixedDelay(new Poll(), POLL_INTERVAL);
  }

  @Override
  protected void onRecovered(NodeHistory state) {
    context.getSelf().tell(new Poll());
  }

  @Override
  protected Effect<HashLinked<NodeEvent>, Journaled<NodeEvent, NodeHistory>> onCommand(
      Journaled<NodeEvent, NodeHistory> journal, Command command) {
    // Other actors may still change files during shutdown. The next process journals those
    // changes.
    List<Observed<NodeEvent>> events =
        new ArrayList<>(
            stampWithCurrentTime(ended ? List.of() : collectNewEvents(journal.state())));
    return switch (command) {
      case Poll poll -> persistObserved(journal, events, after -> clearPendingEventsFileOnce());
      case Happened happened -> {
        if (!ended) {
          events.addAll(happened.events());
        }
        yield persistObserved(journal, events, after -> {});
      }
      case Inherited(NodeEvent.AccountsInherited event, var replyTo) -> {
        if (ended) {
          yield Effect().none();
        }
        if (!journal.state().hasRecorded(event)) {
          events.addAll(stampWithCurrentTime(List.of(event)));
        }
        yield persistObserved(
            journal, events, after -> replyTo.tell(new ChainPair.Run(event.kind())));
      }
      case Stretches(var due) -> {
        if (!ended) {
          events.addAll(
              stampWithCurrentTime(
                  duties.orElseThrow().addAndTakeDueEvents(due, setup.peers().ticks().millis())));
        }
        yield persistObserved(journal, events, after -> {});
      }
      case Ending ending -> {
        if (!ended) {
          ended = true;
          events.addAll(stampWithCurrentTime(duties.orElseThrow().drain()));
          events.add(ending.stop());
        }
        yield persistObserved(journal, events, after -> ending.replyTo().tell(Done.getInstance()));
      }
    };
  }

  private List<Observed<NodeEvent>> stampWithCurrentTime(List<? extends NodeEvent> events) {
    return Observed.allAt(events, setup.journaling().clock().millis());
  }

  private long blockMillis(ChainId chain, long height) {
    return setup.environment().stores().findBlockTimeMillis(chain, height).orElse(0L);
  }

  /**
   * Returns the events that are not journaled yet: the node's start (on the first call) and changes
   * to the signing state files. The start is therefore always journaled before the stop, even if
   * the stop was requested during the journal's replay.
   */
  private List<NodeEvent> collectNewEvents(NodeHistory history) {
    List<NodeEvent> events = new ArrayList<>();
    if (!started) {
      started = true;
      if (history.last().isEmpty()) {
        events.add(new NodeEvent.JournalBegan(setup.journaling().states().previousJournalEnds()));
      }
      List<HomeEvent> news = history.home().readUnjournaledEvents(setup.environment());
      events.addAll(news);
      events.addAll(history.home().startEvents(startEvent(history, news)));
      events.addAll(history.endEventsForOpenConditions());
      duties = Optional.of(new DutyLog(history.missed(), this::blockMillis));
    }
    events.addAll(history.home().unjournaledSignerEvents(setup.environment()));
    events.addAll(history.unjournaledSignStateEvents(signing.readEntries()));
    return events;
  }

  private void clearPendingEventsFileOnce() {
    if (!cleared && !ended) {
      try {
        new PendingEvents(setup.environment().disk(), setup.environment().home()).clear();
        cleared = true;
      } catch (DiskFailure failure) {
        // The next poll tries again. The journal has the events, so they are not repeated.
      }
    }
  }

  private NodeEvent.NodeStarted startEvent(NodeHistory history, List<HomeEvent> news) {
    return new NodeEvent.NodeStarted(
        setup.build(),
        setup.version(),
        setup.start().configuration(),
        history.describeLastStop(news),
        setup.start().recovered().stream().map(PublicText::toString).toList(),
        setup.start().changedSettings().get());
  }
}
