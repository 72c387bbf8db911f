package org.alphadelta.node.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The effective value of every configuration key, and where it was set. */
public final class Settings {
  private final Map<String, Entry> entries;

  Settings(Map<String, Entry> entries) {
    this.entries = new LinkedHashMap<>(entries);
  }

  /** A key's parsed value, its text as written, and where it was set. */
  public record Entry(String key, Object value, String shown, String origin) {}

  /**
   * Returns the value of a key.
   *
   * @throws IllegalStateException if the key was not known to the loader
   */
  public <T> T get(Setting<T> setting) {
    @SuppressWarnings("unchecked") // this setting's own format produced the value
    T value = (T) entry(setting).value();
    return value;
  }

  /** Returns the value of a key together with its origin. Fails like {@link #get}. */
  public Entry entry(Setting<?> setting) {
    Entry entry = entries.get(setting.key());
    if (entry == null) {
      throw new IllegalStateException(
          "this key was not passed to the configuration loader: " + setting.key());
    }
    return entry;
  }

  /**
   * Returns all entries, in the order in which the generated configuration file ({@link
   * ReferenceConf}) lists their keys.
   */
  public List<Entry> entries() {
    return List.copyOf(entries.values());
  }
}
