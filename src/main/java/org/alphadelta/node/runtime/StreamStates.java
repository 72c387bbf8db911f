package org.alphadelta.node.runtime;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;

/** Holds the state of every event-sourced actor as of its newest durable event. Thread-safe. */
public final class StreamStates {
  private final Map<String, Journaled<?, ?>> newest = new ConcurrentHashMap<>();
  private final Map<String, HashChain> ends = new ConcurrentHashMap<>();
  private final Set<String> streams = new ConcurrentSkipListSet<>();
  private final JournalAnchor atStart;

  /** Creates the states for a journal that must contain the records that {@code atStart} names. */
  public StreamStates(JournalAnchor atStart) {
    this.atStart = atStart;
    atStart.newest().forEach(this::putEnd);
  }

  /** Notes that an actor writes a stream, and returns the position that its replay must reach. */
  HashChain registerStream(String stream) {
    streams.add(stream);
    return endOf(stream);
  }

  /** Returns the ends of the previous journal, if this one replaces it and has not begun. */
  public List<HashChain> previousJournalEnds() {
    return atStart.before();
  }

  /** Returns the names of all streams that have records or an actor, sorted. */
  public List<String> streams() {
    return List.copyOf(streams);
  }

  /** Returns the newest record of a stream that is known to be durable, without reading it. */
  public HashChain endOf(String stream) {
    return ends.getOrDefault(stream, HashChain.start(stream));
  }

  /** Returns each stream's {@link #endOf}, also if no actor has replayed it. */
  public SortedMap<String, HashChain> ends() {
    return new TreeMap<>(ends);
  }

  void put(Journaled<?, ?> journal) {
    newest.put(journal.chain().stream(), journal);
    putEnd(journal.chain());
  }

  /** Notes the newest durable record of a stream, which need not have a state. */
  void putEnd(HashChain end) {
    streams.add(end.stream());
    ends.put(end.stream(), end);
  }

  /** Returns all states, sorted by stream name. */
  public List<Journaled<?, ?>> all() {
    return newest.values().stream()
        .sorted(Comparator.comparing((Journaled<?, ?> journal) -> journal.chain().stream()))
        .toList();
  }
}
