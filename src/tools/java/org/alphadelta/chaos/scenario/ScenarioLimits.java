package org.alphadelta.chaos.scenario;

import java.time.Duration;

/** The largest values that a scenario file may have. */
public final class ScenarioLimits {
  /** The length of the file. */
  public static final int CHARACTERS = 256 * 1024;

  /** The number of behaviours and faults. */
  public static final int RULES = 500;

  public static final int VALIDATORS = 100;
  public static final int JOINERS = 10;
  public static final int OPERATIONS = 500;
  public static final int MACHINES = 5;
  public static final int OUTSIDERS = 10;
  public static final int TRANSFERS_PER_SECOND = 1_000;
  public static final long HEIGHT = 1_000_000;
  public static final long NUMBER = Integer.MAX_VALUE;
  public static final long BYTES = 16L << 30;
  public static final Duration BLOCK_INTERVAL = Duration.ofMinutes(1);
  public static final Duration RULE_DURATION = Duration.ofDays(7);
  public static final Duration RUN_DURATION = Duration.ofDays(36_500);

  private ScenarioLimits() {}
}
