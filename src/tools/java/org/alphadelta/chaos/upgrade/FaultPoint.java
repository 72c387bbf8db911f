package org.alphadelta.chaos.upgrade;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.actor.genesis.GenesisStore;

/**
 * A point in a node's execution at which a fault can be injected. At this point, an actor is about
 * to change a file or write a journal event.
 *
 * @param place the file's path in the node's home directory, or the event's type name. Hashes and
 *     keys are replaced by {@code *}, so that the text is the same in every test network.
 * @param occurrence counts how often the actor has reached this operation since the process
 *     started, from 1
 */
public record FaultPoint(String actor, String operation, String place, int occurrence) {
  /**
   * The operation name for writing an event to the journal. All other operations are named after
   * disk methods.
   */
  static final String PERSIST = "persist";

  /** The actor that copies inherited accounts before the activation height. */
  static final String EARLY_COPY = "AccountStager";

  /** The actor that completes a copy and renames it to the new chain's block store. */
  static final String FINAL_COPY = "StateMigrator";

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
   * Returns whether the actor completes a step at this fault point. A step is a series of file
   * changes that ends with a journal event. {@link GenesisStore} writes no events, so its steps end
   * when a directory is synced.
   */
  boolean endsStep() {
    return isEvent()
        || (actor.equals(GenesisStore.class.getSimpleName()) && operation.equals("syncDirectory"));
  }

  /** Returns whether the actor copies the accounts that the new chains inherit. */
  boolean copiesAccounts() {
    return actor.equals(EARLY_COPY) || actor.equals(FINAL_COPY);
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
