package org.alphadelta.protocol.consensus.round;

/**
 * The durations of the consensus timers. Each timer of a round grows by {@code growthMillis} per
 * round, so that rounds eventually outlast any network delay (consensus rule 11).
 *
 * @param proposeMillis the time that a proposer has. In round 0, this time includes the pause.
 * @param pauseMillis the minimum block interval: how long a validator waits before round 0 of each
 *     height (consensus rule 30). It is 0 for no pause, and less than {@code proposeMillis}.
 */
public record Timeouts(
    long proposeMillis,
    long prevoteMillis,
    long precommitMillis,
    long repairMillis,
    long growthMillis,
    long pauseMillis) {
  /**
   * The maximum duration of a round's timer. After an hour without progress, operators must
   * intervene anyway.
   */
  public static final long MAX_MILLIS = 3_600_000;

  public static final Timeouts STANDARD = new Timeouts(1_000, 500, 500, 2_000, 500);

  public Timeouts {
    if (proposeMillis < 1
        || prevoteMillis < 1
        || precommitMillis < 1
        || repairMillis < 1
        || growthMillis < 1) {
      throw new IllegalArgumentException(
          "every timeout and its growth per round must be at least 1 millisecond");
    }
    if (pauseMillis < 0 || pauseMillis >= proposeMillis) {
      throw new IllegalArgumentException(
          "the pause must be at least 0 and shorter than the propose timeout, found "
              + pauseMillis);
    }
  }

  /** Creates the timeouts of a chain without a minimum block interval. */
  public Timeouts(
      long proposeMillis,
      long prevoteMillis,
      long precommitMillis,
      long repairMillis,
      long growthMillis) {
    this(proposeMillis, prevoteMillis, precommitMillis, repairMillis, growthMillis, 0);
  }

  /**
   * Returns these timeouts for a chain whose proposers wait before they propose. The propose
   * timeout is extended by the longest such wait.
   *
   * @param leastMillis the minimum block interval, which every validator waits
   * @param mostMillis the time after which a proposer stops waiting for a transaction
   */
  public Timeouts withBlockInterval(long leastMillis, long mostMillis) {
    return new Timeouts(
        proposeMillis + mostMillis,
        prevoteMillis,
        precommitMillis,
        repairMillis,
        growthMillis,
        leastMillis);
  }

  public long millis(TimeoutKind kind, int round) {
    return switch (kind) {
      case PAUSE -> pauseMillis;
      case QUOTA -> repairMillis;
      case PROPOSE ->
          addRoundGrowth(round == 0 ? proposeMillis - pauseMillis : proposeMillis, round);
      case FETCH -> prevoteMillis; // constant, so that a late round outlasts f silent holders
      case PREVOTE -> addRoundGrowth(prevoteMillis, round);
      case PRECOMMIT -> addRoundGrowth(precommitMillis, round);
      case REPAIR -> addRoundGrowth(repairMillis, round);
    };
  }

  /**
   * Returns how many milliseconds a round may lack a proposal before a node asks its peers for it.
   * That leaves the answer as much time as a vote has, before the propose timeout.
   */
  public long proposalQueryDelayMillis(int round) {
    return millis(TimeoutKind.PROPOSE, round) - prevoteMillis;
  }

  private long addRoundGrowth(long base, int round) {
    long growth = Math.min(MAX_MILLIS, growthMillis) * Math.min(round, MAX_MILLIS);
    return Math.min(MAX_MILLIS, base + growth);
  }
}
