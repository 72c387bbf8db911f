package org.alphadelta.node.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.SkippedEvent;

/**
 * The state of an event-sourced actor. It consists of the sequence number and hash of the actor's
 * newest journal record ({@code chain}), and the domain state that results from all its events
 * ({@code state}).
 */
public record Journaled<E extends Canonical, B>(
    HashChain chain, B state, BiFunction<B, E, B> transition) {
  /** Returns the state before the first event of a stream. */
  public static <E extends Canonical, B> Journaled<E, B> initialState(
      String stream, B empty, BiFunction<B, E, B> transition) {
    return new Journaled<>(HashChain.start(stream), empty, transition);
  }

  /**
   * Wraps events in journal records that continue this actor's stream. Each record contains the
   * hash of the record before it.
   *
   * @param causes looks up the earlier record that a new record cites as its cause
   * @param blocks has the times of the blocks that the events come from
   */
  public List<HashLinked<E>> buildNextRecords(
      List<Observed<E>> events, EventCodecs codecs, Causes causes, OpenStores blocks) {
    List<HashLinked<E>> linked = new ArrayList<>();
    HashChain at = chain;
    Map<Hash, EventId> before = new TreeMap<>();
    for (Observed<E> observed : events) {
      E event = observed.event();
      HashLinked<E> plain =
          at.buildNextRecord(
              event,
              codecs,
              observed.atMillis(),
              subject ->
                  Optional.ofNullable(before.get(subject)).or(() -> causes.findNewest(subject)));
      long blockMillis =
          event instanceof FromBlock from ? blocks.findBlockTimeMillis(from.place()).orElse(0L) : 0;
      HashLinked<E> next = blockMillis > 0 ? plain.withBlockTime(blockMillis, codecs) : plain;
      linked.add(next);
      at = at.withRecord(next);
      next.record()
          .correlation()
          .ifPresent(subject -> before.put(subject.id(), next.record().id()));
    }
    return linked;
  }

  /**
   * Applies an event that was read back from this stream, like {@link #withEvent}.
   *
   * @throws UnsafeState if the record does not contain the hash of the previous record
   */
  @SuppressWarnings("unchecked") // a stream holds only its own actor's events
  public Journaled<E, B> replay(JournalRecord record, Canonical event) {
    return withEvent(new HashLinked<>(record, (E) event));
  }

  public Journaled<E, B> withEvent(HashLinked<E> linked) {
    return new Journaled<>(
        chain.withRecord(linked),
        linked.event() instanceof SkippedEvent ? state : transition.apply(state, linked.event()),
        transition);
  }

  /** Returns the state of this type among the states of a journal's streams. */
  public static <S> Optional<S> findState(List<Journaled<?, ?>> streams, Class<S> type) {
    return streams.stream()
        .<Object>map(Journaled::state)
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }
}
