package org.alphadelta.chaos.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the network faults do to one message.
 *
 * @param lostTo the rule that drops or damages the message, if there is one
 * @param corrupted whether the message arrives damaged, so that the receiver closes the connection
 * @param delaysMillis for each copy that arrives intact, the delay to add to the link's own
 */
public record Route(Optional<String> lostTo, boolean corrupted, List<Long> delaysMillis) {
  public static final Route UNDISTURBED = new Route(Optional.empty(), false, List.of(0L));

  static Route lost(String rule, boolean corrupted) {
    return new Route(Optional.of(rule), corrupted, List.of());
  }

  Route delayed(long millis) {
    return new Route(
        lostTo, corrupted, delaysMillis.stream().map(delay -> delay + millis).toList());
  }

  Route duplicated() {
    List<Long> copies = new ArrayList<>(delaysMillis);
    copies.add(copies.getLast());
    return new Route(lostTo, corrupted, copies);
  }
}
