package org.alphadelta.app.release;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Set;

/**
 * One name that a user's program can depend on.
 *
 * @param kind such as {@code option}
 * @param owner the name of the entry that this one is part of, such as {@code adn init}, or ""
 * @param name such as {@code --home}
 */
record SurfaceEntry(String kind, String owner, String name) {
  private static final String SEPARATOR = " | ";

  SurfaceEntry(String kind, String name) {
    this(kind, "", name);
  }

  static SurfaceEntry parse(String line) {
    List<String> parts = Splitter.on(SEPARATOR).splitToList(line);
    return new SurfaceEntry(parts.get(0), parts.size() > 2 ? parts.get(1) : "", parts.getLast());
  }

  /** Returns whether the code spans of one line name this entry, and also its owner. */
  boolean isNamedBy(Set<String> spans) {
    return spans.contains(owner + " " + name)
        || (spans.contains(name) && (owner.isEmpty() || spans.contains(owner)));
  }

  @Override
  public String toString() {
    return kind + SEPARATOR + (owner.isEmpty() ? "" : owner + SEPARATOR) + name;
  }
}
