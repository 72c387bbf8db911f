package org.alphadelta.protocol.consensus;

import java.util.ArrayList;
import java.util.List;

/** Collects the results of replaying third-party traces. */
public final class TraceTally {
  public int traces;
  public int steps;
  public int excused;
  public int step;
  final List<String> mismatches = new ArrayList<>();

  public void compare(String where, Object expected, Object actual) {
    if (!expected.equals(actual)) {
      mismatches.add(where + "\n    expected " + expected + "\n    actual   " + actual);
    }
  }

  /** Counts a file that cannot be replayed as a mismatch, so that no trace is skipped silently. */
  void unreadable(String name, Exception reason) {
    mismatches.add(
        name
            + " step "
            + step
            + ": it cannot be replayed\n    expected a trace\n    actual   "
            + reason);
  }

  @Override
  public String toString() {
    return "traces="
        + traces
        + " steps="
        + steps
        + " excused="
        + excused
        + " mismatches="
        + mismatches.size();
  }
}
