package org.alphadelta.core;

/**
 * The voting thresholds, in integer arithmetic. Consensus needs more than two thirds, and
 * governance needs at least 67 %. The governance threshold is the stricter of the two.
 */
public final class Quorum {
  private Quorum() {}

  /** Returns whether the weight is a consensus quorum: {@code 3 * weight > 2 * total}. */
  public static boolean isConsensusQuorum(long weight, long total) {
    return Math.multiplyExact(3, weight) > Math.multiplyExact(2, total);
  }

  /**
   * Returns whether validators with this voting weight must include an honest validator, because
   * they hold more than a third of the total weight.
   */
  public static boolean exceedsOneThird(long weight, long total) {
    return Math.multiplyExact(3, weight) > total;
  }

  /**
   * Returns whether at least 67 % of {@code total} voted Yes, the threshold for approving an
   * upgrade. Returns false if {@code total} is zero.
   */
  public static boolean isGovernanceQuorum(long yes, long total) {
    return total >= 1 && Math.multiplyExact(100, yes) >= Math.multiplyExact(67, total);
  }

  /** Returns the smallest weight that is a consensus quorum: {@code floor(2n/3) + 1}. */
  public static long agreementNeeded(long total) {
    return 2 * total / 3 + 1;
  }

  /** Returns the smallest number of Yes votes that reaches 67 %: {@code ceil(67n/100)}. */
  public static long governanceThreshold(long total) {
    return (67 * total + 99) / 100;
  }

  /**
   * Returns how many of the {@code present} members may fail before consensus stops; 0 if it has no
   * quorum.
   */
  public static int membersAboveQuorum(int present, int total) {
    return (int) Math.max(0, present - agreementNeeded(total));
  }
}
