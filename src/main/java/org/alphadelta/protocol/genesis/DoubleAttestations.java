package org.alphadelta.protocol.genesis;

import java.util.ArrayList;
import java.util.List;

/**
 * A bounded list of evidence against governors that signed two conflicting genesis attestations, in
 * order of discovery. A governor appears at most once per network and generation.
 */
public record DoubleAttestations(List<DoubleAttestation> all) {
  static final int MAX = 256;

  public static final DoubleAttestations NONE = new DoubleAttestations(List.of());

  public DoubleAttestations {
    all = List.copyOf(all);
  }

  /**
   * Returns whether this attestation's governor is known to have signed two conflicting
   * attestations for the same network and generation as this one.
   */
  public boolean hasEvidenceAgainst(Attestation attestation) {
    return all.stream()
        .anyMatch(
            known ->
                known.offender().equals(attestation.governor())
                    && DoubleAttestation.isSameGeneration(
                        known.first().attestation().pair(), attestation.pair()));
  }

  /**
   * Returns whether this evidence of two conflicting attestations should be added. It should if the
   * list is not full and has no evidence yet against the same governor for the same network and
   * generation.
   */
  boolean shouldAdd(DoubleAttestation found) {
    return all.size() < MAX && !hasEvidenceAgainst(found.first().attestation());
  }

  DoubleAttestations with(DoubleAttestation found) {
    List<DoubleAttestation> more = new ArrayList<>(all);
    more.add(found);
    return new DoubleAttestations(more);
  }
}
