package org.alphadelta.bench;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.typed.javadsl.Effect;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.Journaling;
import org.alphadelta.actor.StreamStates;
import org.alphadelta.actor.governance.GovernorJournal;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.inspect.read.StateJson;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.NodeEvents;

/**
 * An actor that stands in for the node's governance actor in the journal benchmark. It writes the
 * events that it is given to the same journal stream as the real actor.
 */
final class GovernorRecorder extends GovernorJournal<GovernorRecorder.Record> {

  /** A request to persist events. The reply is sent once all are durable. */
  record Record(List<GovernorEvent> events, ActorRef<Done> replyTo) {}

  /**
   * The result of recovering the actor from its journal: the recovered state, the number of records
   * read, and the time taken.
   */
  record Recovered(Journaled<?, ?> journal, long records, long nanos) {
    Hash state() {
      return StateJson.hash(journal.chain(), journal.state());
    }
  }

  /** A fixed timestamp for all events. It encodes to as many bytes as a real timestamp. */
  private static final Instant RECORDED = Instant.parse("2026-01-01T00:00:00Z");

  /** Completes when the actor has recovered its state from the journal. */
  private final CompletableFuture<Recovered> recovery;

  private final MonotonicClock clock = MonotonicClock.system();
  private final long begin = clock.nanos();
  private final StreamStates states;
  private long records;

  static Behavior<Record> create(CompletableFuture<Recovered> recovery) {
    return Behaviors.setup(
        context -> new GovernorRecorder(context, recovery, new StreamStates(JournalAnchor.EMPTY)));
  }

  private GovernorRecorder(
      ActorContext<Record> context, CompletableFuture<Recovered> recovery, StreamStates states) {
    super(
        context,
        new Journaling(NodeEvents.codecs(), InstantSource.fixed(RECORDED), position -> {}, states));
    this.recovery = recovery;
    this.states = states;
  }

  @Override
  protected void applied(JournalRecord record) {
    super.applied(record);
    records++;
  }

  @Override
  protected void recovered(GovernorState state) {
    Journaled<?, ?> journal = states.all().stream().findFirst().orElse(start());
    recovery.complete(new Recovered(journal, records, clock.nanos() - begin));
  }

  @Override
  protected Effect<Linked<GovernorEvent>, Journaled<GovernorEvent, GovernorState>> onCommand(
      Journaled<GovernorEvent, GovernorState> journal, Record command) {
    return persist(journal, command.events(), after -> command.replyTo().tell(Done.getInstance()));
  }
}
