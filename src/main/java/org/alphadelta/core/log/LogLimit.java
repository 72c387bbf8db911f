package org.alphadelta.core.log;

/** How many lines with one code are written in a minute. Further lines are only counted. */
public enum LogLimit {
  /** For a lasting fault, or for a warning that anybody can trigger. */
  ONCE(1, false),
  /** The usual limit. A line that repeats an earlier one is only counted. */
  FEW(10, false),
  /** For the lines of libraries, and for debugging. A repeated line is only counted. */
  VARIED(120, false),
  /** For changes of state, where a repeated line is news. */
  MANY(120, true),
  /** For steps that must all be seen. The limit is only a last defence. */
  ALL(1000, true);

  private final int linesPerMinute;
  private final boolean showsRepeats;

  LogLimit(int linesPerMinute, boolean showsRepeats) {
    this.linesPerMinute = linesPerMinute;
    this.showsRepeats = showsRepeats;
  }

  public int linesPerMinute() {
    return linesPerMinute;
  }

  /** Returns whether a line is written even if the same text was written in this minute. */
  public boolean showsRepeats() {
    return showsRepeats;
  }
}
