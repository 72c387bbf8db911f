package org.alphadelta.chaos.report;

import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Quantities;

/** How the report writes counts and names. */
final class Words {
  private Words() {}

  static String formatTimes(long count) {
    return count == 0 ? "never" : count == 1 ? "once" : Quantities.formatCount(count, "time");
  }

  static String formatChain(ChainName chain) {
    return Character.toUpperCase(chain.words().charAt(0)) + chain.words().substring(1);
  }

  static String describeStop(Event.StopCause cause) {
    return switch (cause) {
      case PLANNED -> "stops";
      case KILLED -> "is killed";
      case POWER_LOSS -> "loses power";
      case DISK_FAULT -> "stops after a disk fault";
      case CRASHED -> "crashes";
    };
  }

  /** Cuts a text that would not fit into a picture. */
  static String truncate(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 1) + "…";
  }
}
