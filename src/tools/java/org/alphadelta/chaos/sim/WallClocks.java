package org.alphadelta.chaos.sim;

import java.util.Random;
import java.util.stream.IntStream;

/**
 * The wall clocks of the simulated machines. Each has its own offset and drift, and injected faults
 * move them an hour ahead or back. The clocks of Byzantine validators stay wrong after the faults
 * end.
 *
 * <p>Timeouts use {@link VirtualTime}, which is monotonic.
 */
final class WallClocks {
  /** The Unix time in milliseconds at which every simulation starts. */
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private static final long HOUR_MILLIS = 3_600_000;

  /**
   * The maximum difference between the true time and a simulated wall clock that counts as
   * correctly set.
   */
  private static final int APART_MILLIS = 2_000;

  /** The maximum drift of a simulated wall clock, in parts per million. */
  private static final int MOST_PPM = 500;

  private static final int PPM = 1_000_000;

  /** One in this many calls of {@link #storm} changes a clock. */
  private static final int SET_EVERY = 5;

  private final SimulationPlan plan;
  private final VirtualTime time;
  private final EventLog events;
  private final Random random;
  private final long[] aheadMillis;
  private final int[] ppm;

  WallClocks(SimulationPlan plan, VirtualTime time, EventLog events) {
    this.plan = plan;
    this.time = time;
    this.events = events;
    this.random = new Random(plan.seed() * 0x2545F4914F6CDD1DL + 13);
    this.aheadMillis = new long[plan.validators()];
    this.ppm = new int[plan.validators()];
    for (int i = 0; i < ppm.length; i++) {
      ppm[i] = around(MOST_PPM);
      aheadMillis[i] = around(APART_MILLIS);
    }
  }

  private int around(int most) {
    return random.nextInt(2 * most + 1) - most;
  }

  /** Returns the time on a machine's clock, in milliseconds since the Unix epoch. */
  long millis(int machine) {
    return EPOCH_MILLIS + time.now() + gained(machine) + aheadMillis[machine];
  }

  private long gained(int machine) {
    return time.now() * ppm[machine] / PPM;
  }

  /**
   * Occasionally sets one clock wrong, sets all clocks wrong, or corrects all clocks. It is called
   * periodically while faults are injected.
   */
  void storm() {
    if (random.nextInt(SET_EVERY) > 0) {
      return;
    }
    long together = wrong();
    switch (random.nextInt(plan.hidesLocks() ? 2 : 6)) {
      case 0 -> machines().forEach(i -> set(i, together));
      case 1 -> machines().forEach(i -> set(i, 0));
      case 2 -> machines().forEach(i -> set(i, wrong()));
      default -> set(random.nextInt(ppm.length), together);
    }
  }

  /**
   * Corrects the honest validators' clocks when a fault period ends. The clocks of the first {@code
   * faulty} honest validators and of all Byzantine validators are set wrong instead.
   */
  void calm(int faulty) {
    int left = faulty;
    for (int i : machines().toArray()) {
      boolean lies = plan.byzantine(i);
      set(i, lies || left > 0 ? wrong() : 0);
      left -= lies ? 0 : 1;
    }
  }

  private IntStream machines() {
    return IntStream.range(0, ppm.length);
  }

  private long wrong() {
    return random.nextBoolean() ? HOUR_MILLIS : -HOUR_MILLIS;
  }

  private void set(int machine, long aheadOfTime) {
    long before = millis(machine);
    aheadMillis[machine] = aheadOfTime + around(APART_MILLIS) - gained(machine);
    long jump = millis(machine) - before;
    events.add(time.now(), () -> "the clock of n" + machine + " jumps by " + jump + " ms");
  }
}
