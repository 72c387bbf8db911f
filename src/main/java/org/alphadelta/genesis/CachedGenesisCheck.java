package org.alphadelta.genesis;

import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.GenesisPairId;

/**
 * Verifies a genesis pair from the local cache. The pair must be consistent, have the expected
 * governors and match the last upgrade certificate. It must also have enough attestations, unless
 * the operator imported it.
 *
 * @param line the upgrades from the pinned generation to the pair's generation
 */
public record CachedGenesisCheck(Succession.Line line, SignatureVerifier verifier) {
  public Pins pins() {
    return line.pins();
  }

  /**
   * Verifies the genesis pair, and returns empty if it can be accepted. {@code attestations} is
   * empty for an imported pair.
   */
  public Optional<Rejection> check(GenesisPair pair, List<SignedAttestation> attestations) {
    Optional<Rejection> unsound =
        GenesisGenerator.check(pair, pins()).or(() -> notCertified(pair.id()));
    if (unsound.isPresent() || attestations.isEmpty()) {
      return unsound;
    }
    AttestationTally agreement = agreement(attestations);
    boolean agreed =
        agreement.result() instanceof AttestationTally.Result.Agreed agree
            && agree.pair().equals(pair.id());
    return agreed
        ? Optional.empty()
        : Optional.of(tooFewAttestations(agreement.counted().size(), pins().needed()));
  }

  private Optional<Rejection> notCertified(GenesisPairId pair) {
    return line.newest()
        .filter(certified -> !certified.equals(pair))
        .map(certified -> GenesisRejections.notCertified(pair, certified));
  }

  /** Counts the attestations that were cached with a genesis pair. */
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
