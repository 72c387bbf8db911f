package org.alphadelta.actor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.LinkChain;
import org.alphadelta.journal.Linked;
import org.alphadelta.journal.StreamPruned;

/**
 * State of an event-sourced shell: the position of its stream, and the domain state that its events
 * led to.
 */
public record Journaled<E extends Canonical, B>(
    LinkChain chain, B state, BiFunction<B, E, B> turn) {
  /** The state before the first event of a stream. */
  public static <E extends Canonical, B> Journaled<E, B> start(
      String stream, B empty, BiFunction<B, E, B> turn) {
    return new Journaled<>(LinkChain.start(stream), empty, turn);
  }

  /**
   * Links the events as the next records of the stream, in order. {@code causes}: the newest record
   * of a subject in the whole journal.
   */
  public List<Linked<E>> link(
      List<? extends E> events, EventCodecs codecs, long timeMillis, Causes causes) {
    List<Linked<E>> linked = new ArrayList<>();
    LinkChain at = chain;
    Map<Hash, EventId> before = new TreeMap<>();
    for (E event : events) {
      Linked<E> next =
          at.next(
              event,
              codecs,
              timeMillis,
              subject -> Optional.ofNullable(before.get(subject)).or(() -> causes.of(subject)));
      linked.add(next);
      at = at.after(next);
      next.record()
          .correlation()
          .ifPresent(subject -> before.put(subject.id(), next.record().id()));
    }
    return linked;
  }

  /**
   * As {@link #after}, for an event that was read from this stream's journal.
   *
   * @throws IllegalStateException when the record does not follow
   */
  @SuppressWarnings("unchecked") // a stream holds events of its actor alone
  public Journaled<E, B> replay(JournalRecord record, Canonical event) {
    return after(new Linked<>(record, (E) event));
  }

  /** Where a stream was pruned, the events that still count follow. */
  public Journaled<E, B> after(Linked<E> linked) {
    Canonical event = linked.event();
    return new Journaled<>(
        chain.after(linked),
        event instanceof StreamPruned ? state : turn.apply(state, linked.event()),
        turn);
  }
}
