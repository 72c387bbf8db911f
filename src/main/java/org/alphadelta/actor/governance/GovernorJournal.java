package org.alphadelta.actor.governance;

import akka.actor.typed.javadsl.ActorContext;
import akka.persistence.typed.SnapshotAdapter;
import org.alphadelta.actor.BoundedMap;
import org.alphadelta.actor.Causes;
import org.alphadelta.actor.Journaled;
import org.alphadelta.actor.JournaledBehavior;
import org.alphadelta.actor.Journaling;
import org.alphadelta.core.Hash;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorState;
import org.alphadelta.journal.GovernorSnapshot;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.Streams;

/**
 * The base class of the {@link Governor} actor. It adds Akka Persistence snapshots, which shorten
 * the replay at startup. No other actor needs snapshots: only the governor's journal stream can
 * grow without limit, because it records other validators' proposals and votes.
 *
 * @param <C> the command type
 */
public abstract class GovernorJournal<C>
    extends JournaledBehavior<C, GovernorEvent, GovernorState> {
  /** The Akka setting for the number of events between snapshots. 0 disables snapshots. */
  public static final String SNAPSHOT_EVENTS = "adn-snapshot-events";

  private final int interval;
  private final BoundedMap<Hash, JournalRecord> newest = new BoundedMap<>(Causes.MAX_SUBJECTS);
  private long snapshotAt;

  protected GovernorJournal(ActorContext<C> context, Journaling journaling) {
    super(start(), journaling);
    this.interval = context.getSystem().settings().config().getInt(SNAPSHOT_EVENTS);
  }

  /**
   * Returns the governor's initial state, to which the events of its journal stream are applied.
   */
  public static Journaled<GovernorEvent, GovernorState> start() {
    return Journaled.start(Streams.GOVERNOR, GovernorState.EMPTY, GovernorState::after);
  }

  @Override
  protected void applied(JournalRecord record) {
    super.applied(record);
    record.correlation().ifPresent(subject -> newest.put(subject.id(), record));
  }

  @Override
  public final boolean shouldSnapshot(
      Journaled<GovernorEvent, GovernorState> journal, Linked<GovernorEvent> event, long sequence) {
    return interval > 0 && sequence - snapshotAt >= interval;
  }

  @Override
  public final SnapshotAdapter<Journaled<GovernorEvent, GovernorState>> snapshotAdapter() {
    return new SnapshotAdapter<>() {
      @Override
      public Object toJournal(Journaled<GovernorEvent, GovernorState> journal) {
        snapshotAt = journal.chain().sequence();
        return new GovernorSnapshot(journal.chain(), newest.values(), journal.state());
      }

      @Override
      public Journaled<GovernorEvent, GovernorState> fromJournal(Object stored) {
        GovernorSnapshot snapshot = (GovernorSnapshot) stored;
        snapshotAt = snapshot.position().sequence();
        snapshot.newest().forEach(GovernorJournal.this::applied);
        return new Journaled<>(snapshot.position(), snapshot.state(), GovernorState::after);
      }
    };
  }
}
