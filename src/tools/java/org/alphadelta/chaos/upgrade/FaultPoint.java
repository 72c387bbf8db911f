package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.actor.genesis.GenesisStore;

/**
 * A moment at which a fault can be injected into a node: an actor is about to change a file or to
 * persist an event, for the n-th time since the process began.
 *
 * @param place a path in the home, or the manifest of an event; hashes and keys are {@code *}, so
 *     that it is the same in every network
 */
public record FaultPoint(String actor, String operation, String place, int occurrence) {
  /** The operation of an event; all others are methods of a disk. */
  static final String PERSIST = "persist";

  private static final Pattern HASH = Pattern.compile("[0-9a-f]{8,}|[a-z0-9]{40,}");

  /** What a disk does at this path, without the actor and the occurrence. */
  static String place(Path home, Path path) {
    Path inside = path.startsWith(home) ? home.relativize(path) : path;
    return HASH.matcher(inside.toString()).replaceAll("*");
  }

  boolean isEvent() {
    return operation.equals(PERSIST);
  }

  /** A step ends with its event; one of the genesis store, which has none, with a durable file. */
  boolean endsStep() {
    return isEvent()
        || (actor.equals(GenesisStore.class.getSimpleName()) && operation.equals("syncDirectory"));
  }

  FaultPoint at(int other) {
    return new FaultPoint(actor, operation, place, other);
  }

  /** The inverse of {@link #toString}. */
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
