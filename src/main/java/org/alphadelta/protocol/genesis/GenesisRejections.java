package org.alphadelta.protocol.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.SortedSet;
import java.util.stream.Collectors;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.ledger.proof.History;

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
        is.size() + " governors " + formatKeys(is),
        pinned.size() + " pinned governors " + formatKeys(pinned));
  }

  /**
   * Rejects a genesis because this node has already accepted a different one for the same network
   * and generation. The node stops and keeps both as evidence.
   */
  static Rejection otherPairAccepted(GenesisPairId is, GenesisPairId accepted) {
    return Rejection.of(
        "genesis-contradiction", is.toString(), accepted + ", which this node accepted earlier");
  }

  /** Rejects another genesis than the one that the pin file or an upgrade certificate names. */
  static Rejection notPinned(GenesisPairId is, GenesisPairId pinned) {
    return Rejection.of(
        "genesis-not-pinned", is.toString(), pinned + ", which the pin file names or leads to");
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

  static Rejection untrustedChain(ChainId chain) {
    return Rejection.of(
        "chain-untrusted", "No upgrade certificates lead from the pin file to " + chain + ".");
  }

  /** Rejects a block whose signers had passed the chain on before its height. */
  static Rejection committeeReplaced(Header header, History known) {
    long last = known.blocks().skip(header.epoch()).findFirst().map(BlockId::height).orElse(0L);
    return Rejection.of(
        Trust.REPLACED,
        lenientFormat(
            "Block %s of %s is signed by a committee that block %s has replaced.",
            header.height(), header.chain(), last));
  }

  /** Rejects a block below a checkpoint, or another block of a checkpoint's height. */
  static Rejection precedesOrContradictsCheckpoint(Header header, BlockId checkpoint) {
    return header.height() == checkpoint.height()
        ? Rejection.of(
            "checkpoint-contradicted",
            lenientFormat(
                "block %s of %s with hash %s",
                header.height(), header.chain(), header.hash().brief()),
            checkpoint.hash().brief())
        : new Trust.BeforeCheckpoint(
            lenientFormat(
                "Block %s of %s comes before block %s, which is pinned or changes the committee. Keys that have left may have signed it.",
                header.height(), header.chain(), checkpoint.height()));
  }

  static Rejection deltaContradictsAlphaHistory(Header delta, BlockId anchor) {
    return Rejection.of(
        "chains-differ",
        lenientFormat(
            "Block %s of %s refers to Alpha block %s, but has not followed Alpha's committee up to there.",
            delta.height(), delta.chain(), anchor.height()));
  }

  private static String formatKeys(SortedSet<PublicKey> keys) {
    return keys.stream().map(PublicKey::brief).collect(Collectors.joining(" "));
  }
}
