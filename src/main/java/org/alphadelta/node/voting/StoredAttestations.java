package org.alphadelta.node.voting;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.node.bootstrap.ServedGenesis;
import org.alphadelta.protocol.governance.GovernanceRejections;
import org.alphadelta.protocol.governance.GovernanceSnapshot;

/**
 * The genesis attestations that this node has stored. An upgrade's certificate needs them, but the
 * chain approves an upgrade without them. Each validator therefore checks them before its Yes.
 */
record StoredAttestations(Map<GenesisPairId, ServedGenesis> pairs) {
  /** Returns why this node could not certify an upgrade of a chain, or empty if it could. */
  Optional<Rejection> checkSufficient(GovernanceSnapshot chain) {
    ServedGenesis served = pairs.get(chain.pair());
    if (served == null) {
      return Optional.of(
          Rejection.of(
              GovernanceRejections.ATTESTATIONS_MISSING,
              "This node is still loading its genesis attestations. Vote again in a few seconds."));
    }
    List<Address> founders =
        served.governorsWithoutAttestation().stream()
            .map(key -> new Address(chain.pair().network(), key))
            .toList();
    long needed = served.countMissingAttestations();
    return needed > 0
        ? Optional.of(GovernanceRejections.attestationsMissing(needed, founders))
        : Optional.empty();
  }
}
