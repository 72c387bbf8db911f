package org.alphadelta.actor.genesis;

import java.util.List;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;

/**
 * A served genesis pair, with the attestations of exactly its files and the known upgrade
 * certificates.
 */
public record ServedGenesis(
    GenesisPair pair, List<SignedAttestation> attestations, List<UpgradeCertificate> certificates) {
  public ServedGenesis {
    attestations = List.copyOf(attestations);
    certificates = List.copyOf(certificates);
  }
}
