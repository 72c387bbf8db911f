package org.alphadelta.chaos.report;

import java.util.Locale;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;

/** How the report writes times, counts and names. */
final class Words {
  private Words() {}

  static String seconds(long millis) {
    return String.format(Locale.ROOT, "%.1f s", millis / 1_000.0);
  }

  static String number(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  static String count(long count, String noun) {
    return number(count) + " " + noun + (count == 1 ? "" : "s");
  }

  static String times(long count) {
    return count == 0 ? "never" : count == 1 ? "once" : count(count, "time");
  }

  static String chain(ChainName chain) {
    return Character.toUpperCase(chain.words().charAt(0)) + chain.words().substring(1);
  }

  static String stop(Event.StopCause cause) {
    return switch (cause) {
      case PLANNED -> "stops";
      case KILLED -> "is killed";
      case POWER_LOSS -> "loses power";
      case DISK_FAULT -> "stops after a disk fault";
      case CRASHED -> "crashes";
    };
  }

  /** Cuts a text that would not fit into a picture. */
  static String fit(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 1) + "…";
  }
}
