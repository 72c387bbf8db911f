package org.alphadelta.node.runtime;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A map with a size limit that evicts its oldest entry when it is full. Use it only for data that
 * an actor can afford to forget.
 */
public final class BoundedMap<K, V> {
  private final int capacity;
  private final Map<K, V> entries = new LinkedHashMap<>();

  public BoundedMap(int capacity) {
    this.capacity = capacity;
  }

  /** Adds an entry as the newest, even if the key was already present. */
  public void put(K key, V value) {
    entries.remove(key);
    if (entries.size() == capacity) {
      entries.remove(entries.keySet().iterator().next());
    }
    entries.put(key, value);
  }

  public Optional<V> get(K key) {
    return Optional.ofNullable(entries.get(key));
  }

  /** Returns the values, oldest first. */
  public List<V> values() {
    return List.copyOf(entries.values());
  }

  public void remove(K key) {
    entries.remove(key);
  }

  public void clear() {
    entries.clear();
  }
}
