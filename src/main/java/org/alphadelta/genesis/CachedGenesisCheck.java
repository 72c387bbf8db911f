package org.alphadelta.genesis;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;

/**
 * Verifies the Alpha and Delta genesis that this node stored in an earlier run. The two must be
 * consistent, have the trusted governors, and match the last upgrade certificate, if there is one.
 * Enough governors must also have attested them, unless the operator imported them.
 *
 * @param line the certified upgrades that lead from the generation that the operator trusts to the
 *     stored genesis
 */
public record CachedGenesisCheck(Succession line, SignatureVerifier verifier) {
  public Pins pins() {
    return line.pins();
  }

  /**
   * Verifies a stored Alpha and Delta genesis, and returns empty if it can be accepted. {@code
   * attestations} is empty if the operator imported the genesis.
   */
  public Optional<Rejection> check(GenesisPair pair, List<SignedAttestation> attestations) {
    Optional<Rejection> unsound = GenesisGenerator.check(pair, pins());
    if (unsound.isPresent() || attestations.isEmpty()) {
      return unsound;
    }
    AttestationTally agreement = agreement(attestations);
    boolean agreed = agreement.agreed(pair).isPresent();
    return agreed
        ? Optional.empty()
        : Optional.of(tooFewAttestations(agreement.counted().size(), pins().needed()));
  }

  /** Verifies and counts the governors' attestations that were stored together with a genesis. */
  public AttestationTally agreement(List<SignedAttestation> attestations) {
    return AttestationTally.of(pins()).withAll(attestations, verifier);
  }

  private static Rejection tooFewAttestations(long have, long needed) {
    return Rejection.of(
        "too-few-attestations",
        have + " valid attestations from pinned governors",
        needed + " for this pair");
  }
}
