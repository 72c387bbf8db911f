package org.alphadelta.governance;

import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;

/** Key of a validator's vote and readiness on one proposal. */
public record VoteKey(Hash proposal, PublicKey voter) implements Comparable<VoteKey> {

  private static final PublicKey LOWEST = PublicKey.of(new byte[PublicKey.LENGTH]);

  /** The lowest key of a proposal, at which its votes begin in a sorted map. */
  static VoteKey first(Hash proposal) {
    return new VoteKey(proposal, LOWEST);
  }

  @Override
  public int compareTo(VoteKey other) {
    int order = proposal.compareTo(other.proposal);
    return order != 0 ? order : voter.compareTo(other.voter);
  }
}
