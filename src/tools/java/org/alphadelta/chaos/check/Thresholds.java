package org.alphadelta.chaos.check;

import org.alphadelta.core.chain.Committee;

/**
 * The checker's quorum arithmetic. It shares no code with the node's, because that is under test.
 */
public final class Thresholds {
  private Thresholds() {}

  public static boolean moreThanTwoThirds(long members, Committee of) {
    return 3 * members > 2L * of.size();
  }

  public static boolean moreThanAThird(long members, Committee of) {
    return 3 * members > of.size();
  }

  /** Returns the largest f with 3f less than the committee's size. */
  public static int maxFaulty(Committee committee) {
    return Math.max(0, committee.size() - 1) / 3;
  }
}
