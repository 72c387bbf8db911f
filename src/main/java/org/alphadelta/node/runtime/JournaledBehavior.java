package org.alphadelta.node.runtime;

import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.Effect;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.SignalHandler;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.journal.JournalRecord;

/**
 * The base class of event-sourced actors. Each actor writes one journal stream, in which every
 * record is hash-linked to the previous record.
 *
 * @param <C> the command type
 * @param <E> the event type
 * @param <S> the domain state that the events produce
 */
public abstract class JournaledBehavior<C, E extends Canonical, S>
    extends EventSourcedBehavior<C, HashLinked<E>, Journaled<E, S>> {
  private final Journaled<E, S> empty;
  private final Journaling journaling;
  private final HashChain anchored;
  private boolean isRecovered;

  /** Creates the behavior. {@code empty} is the state before the first event of the stream. */
  protected JournaledBehavior(Journaled<E, S> empty, Journaling journaling) {
    super(PersistenceId.ofUniqueId(empty.chain().stream()));
    this.empty = empty;
    this.journaling = journaling;
    this.anchored = journaling.states().registerStream(empty.chain().stream());
  }

  /** Handles a command. Side effects must run only after the resulting events are persisted. */
  protected abstract Effect<HashLinked<E>, Journaled<E, S>> onCommand(
      Journaled<E, S> journal, C command);

  /** Called after the journal has been replayed, before the first command. */
  protected abstract void onRecovered(S state);

  /** Persists the events, if there are any, and then passes the resulting state to {@code then}. */
  protected final Effect<HashLinked<E>, Journaled<E, S>> persist(
      Journaled<E, S> journal, List<? extends E> events, Consumer<S> then) {
    return persistObserved(journal, Observed.allAt(events, journaling.clock().millis()), then);
  }

  /** Like {@link #persist}, for events that bring their own times. */
  protected final Effect<HashLinked<E>, Journaled<E, S>> persistObserved(
      Journaled<E, S> journal, List<Observed<E>> events, Consumer<S> then) {
    List<HashLinked<E>> linked =
        journal.buildNextRecords(
            events, journaling.codecs(), journaling.causes(), journaling.blocks());
    return linked.isEmpty()
        ? Effect().none().thenRun(after -> then.accept(after.state()))
        : Effect()
            .persist(linked)
            .thenRun(
                after -> {
                  linked.forEach(next -> journaling.causes().add(next.record()));
                  JournalRecord first = linked.getFirst().record();
                  if (first.sequence() == 1) {
                    // The hash of a stream's first record identifies the journal in the anchor
                    // file, so report that hash even if the record was written in a batch.
                    journaling.anchor().accept(new HashChain(first.stream(), 1, first.link()));
                  }
                  updateAnchorAndStreamState(after);
                  linked.forEach(next -> journaling.listener().accept(next.record()));
                  then.accept(after.state());
                });
  }

  private void updateAnchorAndStreamState(Journaled<E, S> journal) {
    journaling.anchor().accept(journal.chain());
    journaling.states().put(journal);
  }

  @Override
  public final Journaled<E, S> emptyState() {
    return empty;
  }

  @Override
  public final CommandHandler<C, HashLinked<E>, Journaled<E, S>> commandHandler() {
    return this::onCommand;
  }

  @Override
  public final EventHandler<Journaled<E, S>, HashLinked<E>> eventHandler() {
    return this::applyEvent;
  }

  private Journaled<E, S> applyEvent(Journaled<E, S> journal, HashLinked<E> linked) {
    // A new record becomes a cause only once it is durable.
    if (!isRecovered) {
      journaling.causes().add(linked.record());
    }
    if (linked.sequence() == anchored.sequence()) {
      requireReplayMatchesAnchor(linked.sequence(), Optional.of(linked.record().link()));
    }
    return journal.withEvent(linked);
  }

  /**
   * Compares the replay with the anchor. The hash links alone cannot show that the last records are
   * missing, because LevelDB and Akka report a lost key as the end of the stream.
   */
  private void requireReplayMatchesAnchor(long last, Optional<Hash> link) {
    JournalAnchor.findMismatch(anchored, last, link)
        .ifPresent(
            mismatch -> {
              throw JournalDamage.of(mismatch);
            });
  }

  @Override
  public final SignalHandler<Journaled<E, S>> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(
            RecoveryCompleted.instance(),
            journal -> {
              if (journal.chain().sequence() < anchored.sequence()) {
                requireReplayMatchesAnchor(journal.chain().sequence(), Optional.empty());
              }
              isRecovered = true;
              if (journal.chain().sequence() > 0) {
                updateAnchorAndStreamState(journal);
              }
              onRecovered(journal.state());
            })
        .build();
  }
}
