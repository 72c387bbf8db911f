package org.alphadelta.node.bootstrap;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;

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

  /** Returns how many more attestations the certificate of an upgrade of this pair needs, or 0. */
  public long countMissingAttestations() {
    return Math.max(0, Pins.of(pair).attestationsNeeded() - attestations.size());
  }

  /** Returns the founding governors whose attestations this node lacks, sorted by key. */
  public List<PublicKey> governorsWithoutAttestation() {
    SortedSet<PublicKey> missing = new TreeSet<>(Pins.of(pair).governors());
    attestations.forEach(one -> missing.remove(one.attestation().governor()));
    return List.copyOf(missing);
  }
}
