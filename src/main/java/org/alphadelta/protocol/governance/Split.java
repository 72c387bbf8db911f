package org.alphadelta.protocol.governance;

import java.util.SortedSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Committee;

/**
 * Computes the committee that continues the old chains after an approved upgrade. The Yes voters
 * leave, and all other validators remain.
 */
public final class Split {
  private Split() {}

  /**
   * Returns the validators that stay on the old chains after an upgrade: all but the Yes voters. If
   * none stay, the old chains stop producing blocks.
   */
  public static Committee committeeWithoutYesVoters(
      Committee committee, SortedSet<PublicKey> yesVoters) {
    return committee.without(yesVoters);
  }
}
