package org.alphadelta.node.runtime;

import java.time.InstantSource;
import java.util.function.Consumer;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;

/**
 * The dependencies that all event-sourced actors of a node share.
 *
 * @param codecs encode events as journal records
 * @param clock timestamps the records
 * @param anchor receives the hash of an actor's newest journal record once that record is durable.
 *     It saves the hash outside the journal, so that a shortened or rewritten journal can be
 *     detected.
 * @param listener receives each new record once it is durable, but no replayed record
 * @param blocks has the times of the blocks that events come from
 */
public record Journaling(
    EventCodecs codecs,
    InstantSource clock,
    Consumer<HashChain> anchor,
    Causes causes,
    StreamStates states,
    Consumer<JournalRecord> listener,
    OpenStores blocks) {

  public Journaling(
      EventCodecs codecs, InstantSource clock, Consumer<HashChain> anchor, StreamStates states) {
    this(codecs, clock, anchor, new Causes(), states, record -> {}, new OpenStores());
  }

  /** Returns a copy that also passes each new record to {@code more}. */
  public Journaling withListener(Consumer<JournalRecord> more) {
    return new Journaling(codecs, clock, anchor, causes, states, listener.andThen(more), blocks);
  }

  public Journaling withBlockTimesFrom(OpenStores stores) {
    return new Journaling(codecs, clock, anchor, causes, states, listener, stores);
  }
}
