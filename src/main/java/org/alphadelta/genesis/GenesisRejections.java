package org.alphadelta.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.SortedSet;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;

/**
 * Creates the rejections of genesis blocks, attestations and upgrade certificates. A mismatch in a
 * genesis field is reported as a {@link GenesisDifference} instead.
 */
final class GenesisRejections {
  private GenesisRejections() {}

  /**
   * Rejects genesis parameters from which no working chain can start, such as a committee without a
   * governor.
   */
  static Rejection impossibleParameters(ChainKind kind, String is, String wanted) {
    return Rejection.of("genesis-impossible-parameters", kind + " " + is, wanted);
  }

  static Rejection wrongNetwork(
      NetworkId network, int generation, NetworkId wanted, int wantedGeneration) {
    return Rejection.of(
        "genesis-wrong-network", network + " g" + generation, wanted + " g" + wantedGeneration);
  }

  static Rejection governorsDiffer(SortedSet<PublicKey> is, SortedSet<PublicKey> pinned) {
    return Rejection.of(
        "genesis-governors-differ",
        is.size() + " governors " + briefs(is),
        pinned.size() + " pinned governors " + briefs(pinned));
  }

  /**
   * Rejects a genesis because this node has already accepted a different one for the same network
   * and generation. The node stops and keeps both as evidence.
   */
  static Rejection otherPairAccepted(GenesisPairId is, GenesisPairId accepted) {
    return Rejection.of(
        "genesis-contradiction", is.toString(), accepted + ", which this node accepted earlier");
  }

  /**
   * Rejects a genesis that differs from the one named in the certificate of the upgrade that
   * created this generation.
   */
  static Rejection notCertified(GenesisPairId is, GenesisPairId certified) {
    return Rejection.of(
        "genesis-not-certified",
        is.toString(),
        certified + ", which the upgrade certificate names");
  }

  static Rejection notAGovernor(PublicKey key) {
    return Rejection.of(
        "attestation-not-a-governor",
        "The attestation is from "
            + key.hex()
            + ", which is not a trusted governor of this generation.");
  }

  static Rejection badSignature(PublicKey key) {
    return Rejection.of(
        "attestation-bad-signature",
        "The attestation has an invalid signature from governor " + key.hex() + ".");
  }

  /** Rejects a chunk that does not match the hash that the governors attested. */
  static Rejection wrongChunk(Download.Piece piece, Hash is, Hash attested) {
    return Rejection.of(
        "genesis-wrong-chunk",
        "chunk " + piece.index() + " of " + piece.kind() + " with hash " + is.brief(),
        attested.brief() + ", which the governors attest");
  }

  /**
   * Rejects a governor's attestation because the governor has already signed a different one for
   * the same network and generation. Neither attestation counts from then on.
   */
  static Rejection conflicting(DoubleAttestation evidence) {
    Attestation second = evidence.second().attestation();
    return Rejection.of(
        "attestation-conflicting",
        lenientFormat(
            "Governor %s signed two different attestations, for %s and for %s. It no longer"
                + " counts.",
            second.governor().brief(), evidence.first().attestation().pair(), second.pair()));
  }

  /** Rejects an upgrade certificate in which a field does not have its required value. */
  static Rejection certificatePartDiffers(String part, String is, String wanted) {
    return Rejection.of("certificate-part-differs", part + " " + is, wanted);
  }

  /**
   * Rejects an upgrade certificate because a part of it, such as its commit certificate, was
   * rejected.
   */
  static Rejection certificatePartRefused(String part, Rejection why) {
    return Rejection.of(
        "certificate-part-refused",
        "invalid " + part + " in the upgrade certificate: " + why.sentence());
  }

  /** Rejects an upgrade certificate with too few attestations or Yes votes. */
  static Rejection certificateTooFew(String part, long have, long needed) {
    return Rejection.of("certificate-too-few", part + " " + have, "at least " + needed);
  }

  private static String briefs(SortedSet<PublicKey> keys) {
    return keys.stream().map(PublicKey::brief).collect(Collectors.joining(" "));
  }
}
