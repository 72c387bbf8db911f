package org.alphadelta.governance;

import java.util.SortedSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Computes the committee that continues the source chain after an approved upgrade: the source
 * committee without the Yes voters.
 */
public final class Split {
  private Split() {}

  /** Returns the remaining validators. If none remain, the source chains conclude. */
  public static Committee stayers(Committee committee, SortedSet<PublicKey> yesVoters) {
    return committee.without(yesVoters);
  }
}
