package org.alphadelta.operator.access;

import java.util.function.Supplier;

/** Tells a waiting operator how long work is going. It may show nothing, as without a terminal. */
public interface ProgressDisplay {
  /** Shows a text, which is computed only when the display is due for an update. */
  void show(Supplier<String> text);

  /** Shows a count followed by its label. */
  void showCount(long number, String what);

  /** Shows an activity that has nothing to count, until {@link #erase}. */
  void showActivity(String activity);

  /** Removes the text. Call this before asking a question. */
  void erase();
}
