package org.alphadelta.testnet;

import java.util.Optional;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * One validator of a scenario, with its name, its vote, and its roles in the source and target
 * committees. The joiner has no vote and no role in the source committee.
 */
record Validator(String label, Optional<Ballot> vote, Optional<Role> first, Optional<Role> second) {
  /** Returns the role in the source (0) or target (1) committee. */
  Optional<Role> role(int pair) {
    return pair == 0 ? first : second;
  }

  boolean votes(Ballot ballot) {
    return vote.equals(Optional.of(ballot));
  }

  @Override
  public String toString() {
    return label;
  }
}
