package org.alphadelta.actor;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the state of every event-sourced actor as of its newest durable event. Thread-safe. */
public final class StreamStates {
  private final Map<String, Journaled<?, ?>> newest = new ConcurrentHashMap<>();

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
