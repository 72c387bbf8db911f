package org.alphadelta.protocol.consensus.message;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.ChainId;

/**
 * Creates the rejections of consensus: invalid certificates, invalid peer messages, and signing
 * requests that the double-signing protection refuses.
 */
public final class ConsensusRejections {
  private ConsensusRejections() {}

  // Invalid certificates.

  static Rejection unknownSigner(PublicKey signer) {
    return Rejection.of(
        "certificate-unknown-signer",
        "Certificate signer " + signer.hex() + " is not in the committee of that height.");
  }

  static Rejection tooLittleWeight(long weight, long needed) {
    return Rejection.of(
        "certificate-too-little-weight",
        "a certificate with weight " + weight,
        "at least weight " + needed);
  }

  static Rejection badCertificateSignature(PublicKey signer) {
    return Rejection.of(
        "certificate-bad-signature",
        "The certificate has an invalid signature from " + signer + ".");
  }

  // Invalid peer messages.

  public static Rejection notAMember(Object key) {
    return Rejection.of(
        "not-a-member", "Voter " + key + " is not in the committee of this height.");
  }

  public static Rejection badSignature(Object author) {
    return Rejection.of(
        "bad-signature", "The message has an invalid signature from " + author + ".");
  }

  public static Rejection notTheProposer(Object key, Object proposer) {
    return Rejection.of(
        "not-the-proposer", "a proposal from " + key, "this round's proposer " + proposer);
  }

  public static Rejection badValidRound(int validRound, int round) {
    return Rejection.of(
        "bad-valid-round",
        "valid round " + validRound,
        "a round before the proposal's round " + round);
  }

  public static Rejection polkaMismatchesProposal() {
    return Rejection.of(
        "foreign-certificate",
        "The polka certificate does not match the proposal's height, valid round " + "and block.");
  }

  public static Rejection bodyMismatch(Object value) {
    return Rejection.of(
        "body-mismatch", "The received body does not belong to block " + value + ".");
  }

  public static Rejection invalidBeforeRestart(Object value) {
    return Rejection.of(
        "refused-before",
        "Block "
            + value
            + " was found invalid before the last restart. The node's log has the reason.");
  }

  public static Rejection answerTooLong(int found, int limit) {
    return Rejection.of(
        "answer-too-long", "a height response with " + found + " votes", "at most " + limit);
  }

  // Signing requests that the signing state refuses.

  public static Rejection belowWatermark(Position wanted, Position watermark) {
    return Rejection.of(
        "sign-below-watermark",
        "Refusing to sign at height/round/step "
            + wanted
            + ", because the signing state has already reached "
            + watermark
            + ".");
  }

  public static Rejection signingDisabled(ChainId chain, String reason) {
    return Rejection.of(
        "sign-barred",
        "This validator never signs on " + chain + " again, because " + reason + ".");
  }

  public static Rejection conflictsWithSignedMessage(Position position) {
    return Rejection.of(
        "sign-other-content",
        "Refusing to sign at height/round/step "
            + position
            + ", because a different message was already signed there.");
  }

  public static Rejection aboveLastSigningHeight(long height, long lastHeight) {
    return Rejection.of(
        "sign-past-mark",
        lenientFormat(
            "Refusing to sign at height %s, because this key leaves the chain after height %s.",
            height, lastHeight));
  }

  public static Rejection heightSignedByOtherKey(long height, PublicKey key) {
    return Rejection.of(
        "sign-second-key",
        "Refusing to sign height "
            + height
            + " with key "
            + key.brief()
            + ", because another key of this validator has signed that height.");
  }
}
