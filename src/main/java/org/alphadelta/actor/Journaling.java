package org.alphadelta.actor;

import java.time.InstantSource;
import java.util.function.Consumer;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.LinkChain;

/**
 * The dependencies that all event-sourced actors of a node share.
 *
 * @param codecs encode events as journal records
 * @param clock timestamps the records
 * @param anchor receives a stream's newest record hash once the record is durable, and saves it
 *     outside the journal
 */
public record Journaling(
    EventCodecs codecs,
    InstantSource clock,
    Consumer<LinkChain> anchor,
    Causes causes,
    StreamStates states) {
  public Journaling(
      EventCodecs codecs, InstantSource clock, Consumer<LinkChain> anchor, StreamStates states) {
    this(codecs, clock, anchor, new Causes(), states);
  }
}
