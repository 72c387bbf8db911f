package org.alphadelta.chaos.engine;

import org.alphadelta.chaos.scenario.Draws;

/**
 * The wall clock of a simulated node, with an offset and a drift of its own. Timeouts use {@link
 * VirtualTime}, which is monotonic.
 */
final class WallClock {
  /** The Unix time in milliseconds at which every simulation starts. */
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private static final int MAX_OFFSET_MILLIS = 2_000;
  private static final int MAX_PPM = 500;

  private final VirtualTime time;
  private final int ppm;
  private long aheadMillis;

  WallClock(VirtualTime time, Draws draws) {
    this.time = time;
    this.ppm = draws.of("drift").below(2 * MAX_PPM + 1) - MAX_PPM;
    this.aheadMillis = draws.of("offset").below(2 * MAX_OFFSET_MILLIS + 1) - MAX_OFFSET_MILLIS;
  }

  /** Returns the milliseconds since the Unix epoch. */
  long millis() {
    return EPOCH_MILLIS + time.now() + time.now() * ppm / 1_000_000 + aheadMillis;
  }

  void jump(long millis) {
    aheadMillis += millis;
  }
}
