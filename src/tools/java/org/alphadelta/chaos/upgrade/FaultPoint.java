package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.actor.genesis.GenesisStore;

/**
 * A point at which a fault can be injected: an actor is about to change a file or persist an event,
 * for the n-th time since the process started.
 *
 * @param place a path in the home or an event's manifest, with hashes and keys replaced by {@code
 *     *} so that it is the same in every network
 */
public record FaultPoint(String actor, String operation, String place, int occurrence) {
  /** The operation of persisting an event. All other operations are disk methods. */
  static final String PERSIST = "persist";

  private static final Pattern HASH = Pattern.compile("[0-9a-f]{8,}|[a-z0-9]{40,}");

  /** Returns the path relative to the home, with hashes and keys replaced by {@code *}. */
  static String place(Path home, Path path) {
    Path inside = path.startsWith(home) ? home.relativize(path) : path;
    return HASH.matcher(inside.toString()).replaceAll("*");
  }

  boolean isEvent() {
    return operation.equals(PERSIST);
  }

  /**
   * Returns whether this fault point ends a step of its actor. A step of the genesis store, which
   * has no events, ends when a file is durable.
   */
  boolean endsStep() {
    return isEvent()
        || (actor.equals(GenesisStore.class.getSimpleName()) && operation.equals("syncDirectory"));
  }

  FaultPoint at(int other) {
    return new FaultPoint(actor, operation, place, other);
  }

  /** Parses the output of {@link #toString}. */
  static FaultPoint parse(String text) {
    List<String> parts = List.of(text.split(" ", -1));
    if (parts.size() != 4) {
      throw new IllegalArgumentException("found '" + text + "', expected four words");
    }
    return new FaultPoint(parts.get(0), parts.get(1), parts.get(2), Integer.parseInt(parts.get(3)));
  }

  @Override
  public String toString() {
    return actor + " " + operation + " " + place + " " + occurrence;
  }
}
