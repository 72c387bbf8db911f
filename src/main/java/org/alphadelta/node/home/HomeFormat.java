package org.alphadelta.node.home;

import java.util.Collection;
import org.alphadelta.core.OperatorError;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Recognizes a journal that a newer version of adn has written to. Each event names its own layout,
 * so a new event type does not raise the number in the home's {@link FormatFile}.
 */
public final class HomeFormat {

  private HomeFormat() {}

  /**
   * Checks that this build can replay the event types of an intact journal.
   *
   * @throws OperatorError with exit code 11 if it cannot
   */
  public static void requireKnownEventTypes(
      HomeLayout home, Collection<String> manifests, EventCodecs codecs) {
    for (String manifest : manifests) {
      if (!codecs.canReplay(manifest)) {
        throw new FormatFile(home).newerVersionError("its journal has the event type " + manifest);
      }
    }
  }
}
