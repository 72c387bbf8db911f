package org.alphadelta.signer.serve;

import static com.google.common.base.Strings.lenientFormat;

import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.signing.SignRecord;
import org.alphadelta.consensus.signing.SignerChannel;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.genesis.Attestation;
import org.alphadelta.signer.SignerMessage;

/** The reasons for which the signer refuses a request, apart from those of the signing state. */
final class SignerRejections {
  private SignerRejections() {}

  static Rejection malformed() {
    return Rejection.of(
        "signer-malformed",
        "The signer does not understand the request, or it names another key or chain than it is signed for. Run the same version of adn on both sides.");
  }

  static Rejection unknownKey(PublicKey key) {
    return Rejection.of(
        SignerRefused.UNKNOWN_KEY, "The signer does not hold the key " + key.hex() + ".");
  }

  static Rejection otherNetwork(NetworkId network) {
    return Rejection.of(
        "signer-other-network",
        "The signer was not created for " + network + ", and no approved upgrade leads there.");
  }

  static Rejection unexplained(Hash proposal) {
    return Rejection.of(
        "signer-unexplained",
        "The node has not shown the signer the terms that belong to proposal "
            + proposal.hex()
            + ".");
  }

  static Rejection attestedAnother(Attestation earlier) {
    return Rejection.of(
        "signer-attested-another",
        "This validator has made another attestation for that generation, of "
            + earlier.pair()
            + ".");
  }

  static Rejection noState(ChainId chain) {
    return Rejection.of(
        "signer-no-state",
        "The signer has no signing state for "
            + chain
            + ". On its host, approve these chains if they are new, or run 'adn signer recover' if the state is lost.");
  }

  static Rejection stateBehind(SignRecord record, Position seen) {
    return Rejection.of(
        SignerChannel.STATE_BEHIND,
        lenientFormat(
            "This validator has signed %s at %s, but its signer's state is at %s. Stop any other process with the key, and run 'adn signer recover' on the signer's host.",
            record.chain(), seen, record.watermark()));
  }

  static Rejection needsApproval(Permission permission) {
    return Rejection.of(
        SignerMessage.Refused.NEEDS_APPROVAL,
        "The signer's operator must approve this. On the signer's host, run 'adn signer approve "
            + permission.id().hex()
            + "'. Then try again.");
  }

  static Rejection busy() {
    return Rejection.of(
        SignerMessage.Refused.BUSY, "The remote signer has too many requests. Try again later.");
  }
}
