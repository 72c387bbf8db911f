package org.alphadelta.genesis;

import java.util.ArrayList;
import java.util.List;

/**
 * A bounded list of evidence against governors that attested twice, in order of discovery. A
 * governor appears at most once per network and generation.
 */
public record DoubleAttestations(List<DoubleAttestation> all) {
  /** The maximum number of entries. Each can be large, because attestations list chunk hashes. */
  static final int MAX = 256;

  public static final DoubleAttestations NONE = new DoubleAttestations(List.of());

  public DoubleAttestations {
    all = List.copyOf(all);
  }

  /**
   * Returns whether this attestation's governor has attested twice for that network and generation.
   */
  public boolean accuse(Attestation attestation) {
    return all.stream()
        .anyMatch(
            known ->
                known.offender().equals(attestation.governor())
                    && DoubleAttestation.sameSlot(
                        known.first().attestation().pair(), attestation.pair()));
  }

  /** Returns whether the evidence is new and the list has capacity for it. */
  boolean wants(DoubleAttestation found) {
    return all.size() < MAX && !accuse(found.first().attestation());
  }

  DoubleAttestations with(DoubleAttestation found) {
    List<DoubleAttestation> more = new ArrayList<>(all);
    more.add(found);
    return new DoubleAttestations(more);
  }
}
