package org.alphadelta.testnet;

import java.util.Optional;
import org.alphadelta.core.chain.Role;
import org.alphadelta.governance.Ballot;

/**
 * One validator of a test scenario, with its name and its vote on the upgrade. {@code first} and
 * {@code second} are its roles in the committees before and after the upgrade. A validator that
 * joins after the upgrade has no vote and no {@code first} role.
 */
record Validator(String label, Optional<Ballot> vote, Optional<Role> first, Optional<Role> second) {
  /**
   * Returns this validator's role, or empty if it is not in the selected committee.
   *
   * @param pair 0 for the committee before the upgrade, 1 for the committee of the new chains
   */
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
