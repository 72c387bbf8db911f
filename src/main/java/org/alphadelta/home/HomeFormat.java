package org.alphadelta.home;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.Streams;
import org.alphadelta.store.disk.FormatFile;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Recognizes a journal that a newer version of adn has written to. Each event names its own layout,
 * so a new event type does not raise the number in the home's {@link FormatFile}.
 */
final class HomeFormat {
  /** The mainnet build takes over journals with these events, and only archives them. */
  private static final String UPGRADE_EVENTS = Streams.SUCCESSION + ".";

  private HomeFormat() {}

  /**
   * Checks that this build can replay the event types of an intact journal.
   *
   * @throws OperatorError with exit code 11 if it cannot
   */
  static void requireKnown(HomeLayout home, Collection<String> manifests, EventCodecs codecs) {
    Set<String> known = codecs.all().stream().map(EventCodec::manifest).collect(Collectors.toSet());
    boolean upgrades = known.stream().anyMatch(name -> name.startsWith(UPGRADE_EVENTS));
    for (String manifest : manifests) {
      if (!known.contains(manifest) && (upgrades || !manifest.startsWith(UPGRADE_EVENTS))) {
        throw new FormatFile(home).newer("its journal has the event type " + manifest);
      }
    }
  }
}
