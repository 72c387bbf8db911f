package org.alphadelta.chaos.report;

/** The horizontal axis that all charts of a report share. */
record TimeAxis(long fromMillis, long untilMillis) {
  static final int WIDTH = 1040;
  static final int LEFT = 200;
  static final int RIGHT = WIDTH - 24;
  static final int HEIGHT = 26;

  private static final int MAX_TICKS = 10;

  /** Returns the position of a time. Times outside the axis are moved to its ends. */
  double x(long millis) {
    long inside = Math.clamp(millis, fromMillis, untilMillis);
    return LEFT
        + (double) (RIGHT - LEFT) * (inside - fromMillis) / Math.max(1, untilMillis - fromMillis);
  }

  /** Draws the ticks below {@code y}, with grid lines from {@code top}. */
  void draw(Element svg, double top, double y) {
    long step = chooseTickStep(untilMillis - fromMillis, MAX_TICKS);
    for (long tick = Math.ceilDiv(fromMillis, step) * step; tick <= untilMillis; tick += step) {
      svg.addLine("grid", x(tick), top, x(tick), y + 4);
      svg.addLabel(
          "faint middle",
          x(tick),
          y + 14,
          step < 1_000 ? tick / 1_000.0 + " s" : tick / 1_000 + " s");
    }
  }

  /**
   * Returns the smallest of 1, 2, 5, 10, 20 and so on that divides a range into at most this many
   * parts.
   */
  static long chooseTickStep(long range, int parts) {
    for (long power = 1; ; power *= 10) {
      for (long step : new long[] {power, 2 * power, 5 * power}) {
        if (step * parts >= range) {
          return step;
        }
      }
    }
  }
}
