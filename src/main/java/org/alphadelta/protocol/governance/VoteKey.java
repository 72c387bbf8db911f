package org.alphadelta.protocol.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;

/** The map key for one validator's vote or readiness report on one upgrade proposal. */
public record VoteKey(Hash proposal, PublicKey voter) implements Comparable<VoteKey> {

  private static final PublicKey LOWEST = PublicKey.of(new byte[PublicKey.LENGTH]);

  /**
   * Returns the smallest possible key for a proposal. In a sorted map, the proposal's votes start
   * at this key.
   */
  static VoteKey first(Hash proposal) {
    return new VoteKey(proposal, LOWEST);
  }

  @Override
  public int compareTo(VoteKey other) {
    int order = proposal.compareTo(other.proposal);
    return order != 0 ? order : voter.compareTo(other.voter);
  }
}
