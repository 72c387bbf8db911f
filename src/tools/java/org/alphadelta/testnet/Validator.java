package org.alphadelta.testnet;

import java.util.Optional;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * One validator of a scenario: the name of node, home and log, its vote, and its roles in both
 * committees. The joiner has neither a vote nor a role in the first one.
 */
record Validator(String label, Optional<Ballot> vote, Optional<Role> first, Optional<Role> second) {
  /** The role in the committee of the first (0) or the proposed (1) genesis pair. */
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
