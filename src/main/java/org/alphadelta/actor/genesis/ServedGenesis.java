package org.alphadelta.actor.genesis;

import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;

/**
 * A served genesis pair with its attestations and the known upgrade certificates.
 *
 * @param discounted the pair's attestations by governors who have also attested another genesis
 */
public record ServedGenesis(
    GenesisPair pair,
    List<SignedAttestation> attestations,
    List<UpgradeCertificate> certificates,
    List<SignedAttestation> discounted) {
  public ServedGenesis {
    discounted = List.copyOf(discounted);
    attestations = List.copyOf(attestations);
    certificates = List.copyOf(certificates);
  }

  /**
   * Returns the attestations for an upgrade certificate. The discounted ones fill up a shortage,
   * because founders who have left could otherwise keep an approved upgrade from being proven.
   */
  public List<SignedAttestation> forCertificate() {
    return Quorum.governance(attestations.size(), pair.committee().keys(Role.GOVERNOR).size())
        ? attestations
        : Stream.concat(attestations.stream(), discounted.stream()).toList();
  }
}
