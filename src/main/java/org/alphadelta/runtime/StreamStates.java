package org.alphadelta.runtime;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.LinkChain;

/** Holds the state of every event-sourced actor as of its newest durable event. Thread-safe. */
public final class StreamStates {
  private final Map<String, Journaled<?, ?>> newest = new ConcurrentHashMap<>();
  private final Set<String> streams = new ConcurrentSkipListSet<>();
  private final JournalAnchor atStart;

  /** Creates the states for a journal that must contain the records that {@code atStart} names. */
  public StreamStates(JournalAnchor atStart) {
    this.atStart = atStart;
    atStart.newest().forEach(end -> streams.add(end.stream()));
  }

  /** Notes that an actor writes a stream, and returns the position that its replay must reach. */
  LinkChain open(String stream) {
    streams.add(stream);
    return end(stream);
  }

  /** Returns the ends of the previous journal, if this one replaces it and has not begun. */
  public List<LinkChain> before() {
    return atStart.before();
  }

  /** Returns the names of all streams that have records or an actor, sorted. */
  public List<String> streams() {
    return List.copyOf(streams);
  }

  private LinkChain anchored(String stream) {
    return atStart.of(stream).orElseGet(() -> LinkChain.start(stream));
  }

  /** Returns the newest record of a stream that is known to be durable, without reading it. */
  public LinkChain end(String stream) {
    Journaled<?, ?> state = newest.get(stream);
    return state == null ? anchored(stream) : state.chain();
  }

  /** Returns each stream's {@link #end}, also if no actor has replayed it. */
  public SortedMap<String, LinkChain> ends() {
    SortedMap<String, LinkChain> ends = new TreeMap<>();
    atStart.newest().forEach(end -> ends.put(end.stream(), end));
    newest.forEach((stream, state) -> ends.put(stream, state.chain()));
    return ends;
  }

  void put(Journaled<?, ?> journal) {
    newest.put(journal.chain().stream(), journal);
  }

  /** Returns all states, sorted by stream name. */
  public List<Journaled<?, ?>> all() {
    return newest.values().stream()
        .sorted(Comparator.comparing((Journaled<?, ?> journal) -> journal.chain().stream()))
        .toList();
  }
}
