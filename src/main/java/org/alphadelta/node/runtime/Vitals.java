package org.alphadelta.node.runtime;

import java.util.Optional;

/** Says whether this process's own actors and disks respond. Every method reads only memory. */
public interface Vitals {
  Vitals HEALTHY = Optional::empty;

  /** Returns a sentence, without paths, about an actor or disk that does not respond. */
  Optional<String> whyStuck();

  /** Returns true during work that may rightly keep a node from voting, such as its start. */
  default boolean isDoingLongWork() {
    return false;
  }
}
